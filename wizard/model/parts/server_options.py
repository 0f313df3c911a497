"""The parts that a server takes: its maker's options and neutral parts. The engine checks slots and bays."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from functools import lru_cache
from typing import Final

from wizard.model.parts.catalogue import OPTION_LISTS, Adapter, Catalogue, Part, Platform, Restriction
from wizard.model.parts.servers import Server

_MAKER_BY_WORD: Final = {
    "poweredge": "dell",
    "proliant": "hpe",
    "hewlett": "hpe",
    "hp": "hpe",
    "thinksystem": "lenovo",
    "superserver": "supermicro",
    "primergy": "fujitsu",
    "ucs": "cisco",
}


@lru_cache(maxsize=4096)
def _words(name: str) -> frozenset[str]:
    """Return the words of a server's name, and the maker of its product line.

    Examples
    --------
    >>> sorted(_words("ProLiant DL380 Gen 12 (class of R770)"))
    ['dl380', 'gen12', 'hpe', 'proliant']
    """
    own = re.sub(r"\b(?:gen ?|g)(\d{1,2})\b", r"gen\1", name.casefold().partition("(")[0])
    words = frozenset(re.findall(r"[a-z0-9]+", own))
    return words | {_MAKER_BY_WORD[word] for word in words if word in _MAKER_BY_WORD}


def _server_words(server: Platform | Server) -> frozenset[str]:
    if isinstance(server, Server):
        return _words(server.name)
    return _words(f"{server.makers[0] if len(server.makers) == 1 else ''} {server.sold_as or server.name}")


def _meets(words: frozenset[str], restriction: Restriction) -> bool:
    maker, models = restriction
    return _words(maker) <= words and (not models or any(_words(model) <= words for model in models))


def is_option_for(part: Part, server: Platform | Server) -> bool:
    """Return whether a part is neutral, or sold for this server's maker and model."""
    return part.restriction is None or _meets(_server_words(server), part.restriction)


def is_from_maker(server: Platform | Server, maker: str) -> bool:
    """Return whether a server's name or data shows that this manufacturer has made it."""
    return _words(maker) <= _server_words(server)


def restrictions_met(catalogue: Catalogue, server: Platform | Server) -> frozenset[Restriction]:
    """Return a value that is equal for servers which take the same options of a catalogue."""
    return _restrictions_met(catalogue.restrictions, _server_words(server))


@lru_cache(maxsize=4096)
def _restrictions_met(restrictions: frozenset[Restriction], words: frozenset[str]) -> frozenset[Restriction]:
    return frozenset(restriction for restriction in restrictions if _meets(words, restriction))


def options_for(catalogue: Catalogue, server: Platform | Server | None) -> Catalogue:
    """Return the catalogue without the options of other servers; servers with the same options get the same object.

    A class that has only an example price is left out where the server takes a product of it.
    """
    if server is None or not catalogue.has_server_options:
        return catalogue
    met = restrictions_met(catalogue, server)
    if met not in catalogue.options_by_server:
        lists = {}
        for name in OPTION_LISTS:
            fitting = [part for part in catalogue.groups[name] if part.restriction is None or part.restriction in met]
            lists[name] = tuple(_without_replaced_classes(fitting))
        is_changed = any(parts != catalogue.groups[name] for name, parts in lists.items())
        catalogue.options_by_server.setdefault(met, catalogue.model_copy(update=lists) if is_changed else catalogue)
    return catalogue.options_by_server[met]


def _without_replaced_classes(parts: Sequence[Part]) -> Iterator[Part]:
    """Yield the parts without the examples that have products. A card stays for the slots that none of them fits."""
    slots: dict[str, set[str]] = {}
    for part in (part for part in parts if part.class_id):
        slots.setdefault(part.class_id, set()).update(part.slots if isinstance(part, Adapter) else ())
    for part in parts:
        if part.id not in slots or not part.is_example:
            yield part
        elif isinstance(part, Adapter) and (others := tuple(slot for slot in part.slots if slot not in slots[part.id])):
            yield part.model_copy(update={"slots": others})
