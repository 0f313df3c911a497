"""Where the backups of a self-assessment go."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import Signal

from wizard.choices.availability.backup_choices import BACKUP_PLACES, OTHER_PLACE
from wizard.choices.results.changes import rounded_difference
from wizard.documents.offer.phrases.plain_language import plain_backup
from wizard.model.labels.names import join_texts
from wizard.model.results.design import Design
from wizard.model.values.text import Text
from wizard.self_assessment import wording
from wizard.self_assessment.result import SelectableResult
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import Card, create_label, not_none, set_checked_silently, show_text
from wizard.ui.widgets.priced_choices import PricedTile
from wizard.ui.widgets.responsive_columns import ResponsiveColumns

_MIN_TILE_WIDTH: Final = 230


class BackupPlaces(Card):
    """A tile for each possible place. With two sites, one sentence replaces them."""

    chosen = Signal(str)

    def __init__(self) -> None:
        super().__init__(localise(wording.BACKUP_QUESTION))
        self.body.setContentsMargins(16, 10, 16, 12)
        self.body.setSpacing(6)
        titles = {place.key: place.title for place in BACKUP_PLACES} | {OTHER_PLACE: Text("As planned now")}
        self.tiles = {key: PricedTile(localise(title), "…", name=key, is_low=True) for key, title in titles.items()}
        self._columns = ResponsiveColumns(len(self.tiles), _MIN_TILE_WIDTH, gaps=(12, 12), fill=True)
        for tile in self.tiles.values():
            tile.move_price_beside_title()
            tile.toggled.connect(self._on_toggled)
            self._columns.add(tile)
        self.sentence = create_label("", wrap=True)
        self.add(self._columns)
        self.add(self.sentence)

    def show_places(self, shown: SelectableResult) -> None:
        """Check the chosen place, and show the prices that are known."""
        result = shown.result
        design = not_none(result.selected.design)
        others = {other.key: other for other in result.backups}
        self._columns.setVisible(bool(result.chosen_backup))
        backup = plain_backup(design)
        show_text(
            self.sentence, "" if result.chosen_backup else localise(join_texts((backup.place, backup.fire), ". "))
        )
        for key, tile in self.tiles.items():
            is_chosen = key == result.chosen_backup
            is_pending = "backups" in shown.pending and key != OTHER_PLACE
            set_checked_silently(tile, is_chosen)
            tile.setVisible(is_chosen or is_pending or key in others)
            if is_chosen:
                _describe(tile, design, names_place=key == OTHER_PLACE)
                tile.show_price(tr("chosen"))
            elif key in others:
                _describe(tile, not_none(others[key].design))
                difference = others[key].estimate.total_net - result.selected.estimate.total_net
                tile.show_price(localise(rounded_difference(difference)))
            else:
                tile.show_price("…")
        self._columns.arrange_widgets()

    def _on_toggled(self) -> None:
        tile = self.tiles[self.sender().objectName()]
        set_checked_silently(tile, not tile.isChecked())  # The new result checks it.
        self.chosen.emit(tile.objectName())


def _describe(tile: PricedTile, design: Design, *, names_place: bool = False) -> None:
    backup = plain_backup(design)
    place = Text("{text}.", text=backup.place) if names_place else None
    sentences = (place, backup.fire, backup.upload, backup.restore)
    tile.set_description(localise(join_texts(filter(None, sentences), " ")))
    tile.mark_description(is_warning=not backup.survives_fire)
