"""The small picture of a design, for the live panel and the choices of a self-assessment."""

from __future__ import annotations

from wizard.documents.drawings.scene import Scene, TextMeasurer, scaled_scene
from wizard.documents.drawings.system.picture import small_picture
from wizard.documents.wording.formatting import Formatter
from wizard.model.results.design import Design
from wizard.ui.text.i18n import current_language, tr
from wizard.ui.widgets.graphics.drawing import PIXELS_PER_POINT, SceneWidget


class SmallPicture(SceneWidget):
    """Takes the height that its design needs."""

    def __init__(self, *, has_captions: bool = True, is_plain: bool = False) -> None:
        super().__init__(tr("Picture of the design"))
        self._has_captions = has_captions
        self._is_plain = is_plain
        self._shown: object = None

    def show_design(self, design: Design, vms: int) -> None:
        # Most keystrokes in the budget leave the design as it is.
        shown = (vms, current_language(), design)
        if shown == self._shown:
            return
        self._shown = shown

        def draw(measure: TextMeasurer, width: float) -> Scene:
            formatter = Formatter(current_language(), "")
            pixels = width * PIXELS_PER_POINT
            picture = small_picture(
                design, formatter, measure, pixels, vms, has_captions=self._has_captions, is_plain=self._is_plain
            )
            self.setAccessibleDescription(picture.description)
            return scaled_scene(picture.scene, 1 / PIXELS_PER_POINT)

        self.show_scene(draw)
