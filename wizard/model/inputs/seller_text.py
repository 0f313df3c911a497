"""A text that the seller has written in place of a standard one, with the facts that it was written for."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Annotated

from pydantic import Field

from wizard.model.values.faults import InputFault
from wizard.model.values.input_model import InputModel
from wizard.model.values.text import Text

_MAX_FIRST_PAGE_LENGTH = 700
_Fact = Annotated[str, Field(max_length=10_000)]


class SellerText(InputModel):
    """An edited text. Once its facts or the language differ, the documents print the standard text instead."""

    text: Annotated[str, Field(min_length=1, max_length=10_000)]
    """The seller's words."""
    language: Annotated[str, Field(max_length=20)]
    """The offer's language when the text was written or confirmed."""
    written_for: Annotated[dict[_Fact, _Fact], Field(max_length=50)] = Field(default_factory=dict)
    """The facts that held then, by key. The program writes them."""

    def is_current(self, language: str, basis: Mapping[str, str]) -> bool:
        """Return whether the text was written for this language and these facts."""
        return self.language == language and self.written_for == dict(basis)


def fitting_on_first_page(own: SellerText | None) -> SellerText | None:
    """Reject a text that would push the total off the first page."""
    if own is not None and len(own.text) > _MAX_FIRST_PAGE_LENGTH:
        raise InputFault(Text("the first page has room for {n:character|characters} here", n=_MAX_FIRST_PAGE_LENGTH))
    return own
