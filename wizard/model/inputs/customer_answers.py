"""What a project keeps of a customer's questionnaire or self-assessment, beyond the answers themselves."""

from __future__ import annotations

from operator import not_
from typing import Annotated, Literal

from pydantic import Field

from wizard.model.values.input_model import InputModel, Name

QUESTIONNAIRE_FORMAT = "rackwright-questionnaire/1"
DoubtKind = Literal[
    "read-as",
    "not-understood",
    "not-used",
    "overruled",
    "conflict",
    "not-found",
    "unknown-question",
    "not-asked",
    "date",
    "unusual",
    "lacks-answer",
    "estimated",
    "further-sheet",
    "unread-list",
]
MAX_QUOTE_LENGTH = 10_000


class DoubtfulAnswer(InputModel):
    """An answer that was not simply taken. Its words never appear in an offer."""

    question: Annotated[str, Field(max_length=100)]
    """ID of the question."""
    kind: DoubtKind
    """What is doubtful about it."""
    words: Name = ""
    """What the customer wrote."""
    reading: Name = ""
    """The number or the ID of the option that was taken instead, the ID of a missing answer, or a sheet's name."""
    state: Annotated[str, Field(max_length=100)] = ""
    """Set by the program: digest of the project's answer. The doubt is settled once that is another."""


class CustomerAnswers(InputModel):
    """The origin of a project that a customer has started."""

    source: Literal["questionnaire", "self-assessment"]
    """Where the answers come from."""
    count: Annotated[int, Field(ge=0, le=1000, exclude_if=not_)] = 0
    """Number of the questionnaire's answers that were read."""
    doubts: Annotated[tuple[DoubtfulAnswer, ...], Field(max_length=200, exclude_if=not_)] = ()
    """The answers that the partner should look at."""
    remarks: Name = Field(default="", exclude_if=not_)
    """What else the customer has written."""
