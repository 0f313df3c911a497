"""A buyer's requirement list and our answers to it. The buyer's text is kept as it stands, to the letter."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from fractions import Fraction
from importlib import import_module
from typing import Annotated, Literal

from pydantic import BaseModel, ConfigDict, Field

from wizard.model.text import Text

RequirementField = Literal["id", "text", "class", "weight", "answer", "comment", "value", "evidence"]
"""What a column of the list can mean; the last four are the bidder's."""
ANSWER_FIELDS: tuple[RequirementField, ...] = ("answer", "comment", "value", "evidence")
RequirementClass = Literal["exclusion", "evaluated", "information", "unknown"]
"""``unknown``: the list does not say it in words that are known. It may be an exclusion criterion."""
AnswerStatus = Literal["fulfilled", "equivalent", "partly", "not", "not-applicable"]
MET: tuple[AnswerStatus, ...] = ("fulfilled", "equivalent")
"""What an exclusion criterion must be answered with."""
BUYERS_WORDS: Mapping[AnswerStatus, tuple[str, ...]] = {
    "fulfilled": (
        "erfüllt",
        "voll erfüllt",
        "vollständig erfüllt",
        "voll",
        "vollständig",
        "ja",
        "fulfilled",
        "met",
        "compliant",
        "fully compliant",
        "comply",
        "complies",
        "yes",
        "j",
        "y",
        "e",
        "c",
        "fc",
        "x",
        "conforme",
    ),
    "equivalent": ("gleichwertig", "gleichwertig erfüllt", "equivalent", "erfüllt", "ja", "yes", "fulfilled"),
    "partly": (
        "teilweise",
        "teilweise erfüllt",
        "partly",
        "partially",
        "partly fulfilled",
        "partially compliant",
        "partial",
        "t",
        "pc",
        "partiellement conforme",
    ),
    "not": (
        "nicht erfüllt",
        "nicht",
        "nein",
        "not fulfilled",
        "not met",
        "no",
        "non-compliant",
        "not compliant",
        "n",
        "nc",
        "non conforme",
    ),
    "not-applicable": ("entfällt", "nicht zutreffend", "not applicable", "n/a", "na", "-"),
}
"""How buyers call a status, in the order of preference."""


class TenderAnswer(BaseModel):
    """What the bidder says to one requirement, in place of what the program proposes."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    row: Annotated[int, Field(ge=1)]
    """Row of the buyer's list."""
    requirement: Annotated[str, Field(max_length=10_000)]
    """Its text when it was answered: an answer to another text does not count."""
    status: AnswerStatus | None = None
    comment: Annotated[str, Field(max_length=10_000)] | None = None
    value: Annotated[str, Field(max_length=1000)] | None = None
    evidence: Annotated[str, Field(max_length=1000)] | None = None


Unit = Literal["count", "bytes", "seconds", "months", "watts", "btu", "units", "generation"]
Scope = Literal["each", "total", "failed", "guests"]
"""What a figure is about: each server, all together, what is left after a failure, what guests have of it."""
Bound = Literal["exactly", "at least", "at most"]


@dataclass(frozen=True, slots=True)
class Amount:
    """A number of what its unit says; sizes are in bytes and times in seconds, or in months where years are meant."""

    unit: Unit
    number: int | Fraction


@dataclass(frozen=True, slots=True)
class Proof:
    """One thing that a design proves: what it is about, how much there is, and the words in which the bid prints it."""

    subject: str
    chapter: str
    label: Text
    value: Text
    amount: Amount | None = None
    bound: Bound = "at least"
    """What the amount guarantees: of cores there are at least so many, a restart takes at most so long."""
    scopes: tuple[Scope, ...] = ("total",)
    kinds: frozenset[str] = frozenset()
    """What it is besides, such as ``ecc`` or ``encrypted``."""
    speed: int | None = None
    """Gbit/s of each port."""


@dataclass(frozen=True, slots=True)
class Written:
    """What the bidder has written into the list by hand."""

    words: Mapping[RequirementField, str]
    crosses: frozenset[AnswerStatus]
    """Columns of answers in which something stands."""
    status: AnswerStatus | None
    open: bool
    """Whether nobody but the bidder can tell if it means yes."""


@dataclass(frozen=True, slots=True)
class RequirementCell:
    """A further cell in the row of a requirement."""

    heading: str
    text: str
    is_value: bool
    """Whether its column continues the requirement, such as "Minimum" or "Quantity"; otherwise it is a label."""


@dataclass(frozen=True, slots=True)
class Requirement:
    """One requirement as the buyer wrote it, and where the answers belong: column of each field, from 0."""

    row: int
    id: str
    text: str
    klass: RequirementClass
    weight: str = ""
    class_words: str = ""
    """What the list says about its class."""
    beside: tuple[str, ...] = ()
    """The section headings above it, followed by the texts of ``cells``."""
    written: Written | None = None
    cells: tuple[RequirementCell, ...] = ()

    @property
    def headings(self) -> tuple[str, ...]:
        """The section headings above it."""
        return self.beside[: len(self.beside) - len(self.cells)]

    @property
    def full_text(self) -> str:
        """The text with the other cells of its row."""
        cells = (f"{cell.heading}: {cell.text}" if cell.heading else cell.text for cell in self.cells)
        return " · ".join((self.text, *cells))

    def own_answer(self, answers: Iterable[TenderAnswer]) -> TenderAnswer | None:
        """Return the bidder's answer, unless the row has changed since. Version 0.1.0 stored only the text."""
        in_row = (answer for answer in answers if answer.row == self.row)
        return next((answer for answer in in_row if answer.requirement in (self.full_text, self.text)), None)


@dataclass(frozen=True, slots=True)
class RequirementList:
    """A buyer's list: the sheet, its columns, its requirements."""

    file: str
    sheet: str
    columns: dict[RequirementField, int]
    headings: dict[RequirementField, str]
    requirements: tuple[Requirement, ...]
    marks: dict[AnswerStatus, int] = field(default_factory=dict)
    """Columns under which a cross is the answer."""
    others: tuple[RequirementList, ...] = ()
    """What other sheets ask for: they are not answered with this one."""


@dataclass(frozen=True, slots=True)
class Answer:
    """An answer as it goes out: proved by the design, or the bidder's own. No status means unanswered."""

    requirement: Requirement
    status: AnswerStatus | None
    comment: Text | None = None
    value: Text | None = None
    evidence: str = ""
    proofs: tuple[Proof, ...] = ()
    """What the design proves of it."""
    own: bool = False
    kept: frozenset[RequirementField] = frozenset()
    """What stands in the list by hand and stays as it is."""
    hint: Text | None = None
    """What the design says to an open requirement; it goes into no file of the buyer's."""

    @property
    def blocks(self) -> bool:
        """Whether it keeps the bid from going out: an exclusion criterion that is not met or not answered."""
        return self.requirement.klass == "exclusion" and self.status not in MET


def __getattr__(name: str) -> object:
    """Keep the import path of 0.1.0; ``mappings`` imports this module, so the name is resolved on use."""
    if name == "RequirementMapping":
        return getattr(import_module("wizard.model.mappings"), name)
    raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
