"""Name an item of any revision as its bill did."""

from __future__ import annotations

from wizard.model.labels.part_kinds import describe_part_kind
from wizard.model.results.line_keys import split_key
from wizard.model.values.text import Text
from wizard.persistence.catalogues import bundled_catalogue
from wizard.persistence.languages import LANGUAGES, language


def title_on_bill(key: str, text: Text | str) -> Text:
    """Return the kind and model of an example part; any other text stays as it is.

    A revision stores the catalogue's full name, which the customer has not seen on the bill.
    """
    unchanged = Text("{text}", text=text)
    _, part_id = split_key(key)
    part = bundled_catalogue().parts.get(part_id)
    if part is None:
        return unchanged
    kind = describe_part_kind(part, "" if part.short_name else part.full_name)
    full_name = Text("{name:part}", name=part.full_name)
    if kind is None or all(str(text) != full_name.render(language(code)) for code in LANGUAGES):
        return unchanged
    model = Text("{name:part}", name=part.short_name or part.full_name)
    if str(kind).casefold() in str(model).casefold():
        return model
    return Text("{kind}, {figure}", kind=kind, figure=model)
