"""The card and the drop-down list that the decisions of the Current setup step share."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from wizard.model.values.text import Text
from wizard.ui.text.i18n import localise
from wizard.ui.widgets.base import CARD_PADDING, Card, ComboBox, create_label, set_style_property

GAP: Final = 10
"""Distance between the step's cards and tiles, which are to fit on one screen."""
_HEADER_HEIGHT: Final = 24
"""That of a link, so that headings with and without one are in line."""
PICTURE_WIDTH: Final = 140
CHOOSE: Final = Text("Choose …")


class DecisionCard(Card):
    """A low card with a sentence beside its heading."""

    def __init__(self, heading: str) -> None:
        super().__init__()
        self.setAccessibleName(heading)
        self.body.setContentsMargins(CARD_PADDING, 7, CARD_PADDING, GAP)
        self.body.setSpacing(6)
        self.sentence = create_label("", wrap=True)
        self.header.addStrut(_HEADER_HEIGHT)
        self.header.setSpacing(CARD_PADDING)
        self.header.addWidget(create_label(heading, "heading"))
        self.header.addWidget(self.sentence, 1)
        self.body.addLayout(self.header)


class AnswerList(ComboBox):
    """The answers to a question. Until one is given, it shows a prompt in amber."""

    def __init__(self, name: str, labels: Mapping[Any, Text], prompt: Text = CHOOSE) -> None:
        super().__init__()
        self._prompt = localise(prompt)
        self.setObjectName(name)
        self.setMinimumContentsLength(13)
        self.setSizeAdjustPolicy(ComboBox.SizeAdjustPolicy.AdjustToContents)
        for answer, label in labels.items():
            self.addItem(localise(label), answer)

    def show_answer(self, answer: str | None) -> None:
        self.brief_text = self._prompt if answer is None else ""
        self.setCurrentIndex(self.findData(answer))
        set_style_property(self, "unanswered", answer is None)
