"""Compare a described product with the catalogue: the parts that it can stand for, and how it differs from one."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from fractions import Fraction
from functools import cached_property, lru_cache
from itertools import chain, pairwise
from operator import attrgetter
from string import ascii_lowercase
from typing import Any, NamedTuple

from wizard.model.parts.catalogue import (
    Adapter,
    ArrayDrive,
    BootDevice,
    Cable,
    Catalogue,
    Controller,
    Cpu,
    Drive,
    Gpu,
    MemoryModule,
    Part,
    Platform,
    Switch,
)
from wizard.model.parts.part_description import DescribedKind, PartDescription, Unsuitability
from wizard.model.values.text import Text
from wizard.model.values.units import GB, GIB
from wizard.prices.parts.articles import normalise_name
from wizard.prices.reading.part_descriptions import describe_part, model_words, server_maker_of

KIND_LABELS: dict[DescribedKind, Text] = {
    "server": Text("a server"),
    "switch": Text("a switch"),
    "cable": Text("a cable"),
    "cpu": Text("a processor"),
    "memory": Text("a memory module"),
    "host-adapter": Text("a storage adapter"),
    "controller": Text("a drive controller"),
    "nic": Text("a network card"),
    "boot-mirror": Text("a boot mirror kit"),
    "hdd": Text("a hard disk"),
    "ssd": Text("an SSD"),
}
_UNSUITABLE_TEXTS: dict[Unsuitability, Text] = {
    "used": Text("the row is a used part"),
    "consumer": Text("the row is not made for servers"),
    "device": Text("the row is another kind of device"),
    "accessory": Text("the row is an accessory"),
    "service": Text("the row is a service or licence"),
}
_ATTRIBUTE_LABELS = {
    "model": Text("model"),
    "cores": Text("cores"),
    "gigabytes": Text("capacity in GB"),
    "generation": Text("memory generation"),
    "module": Text("module type"),
    "interface": Text("interface"),
    "form": Text("form factor"),
    "endurance": Text("endurance"),
    "ports": Text("ports"),
    "gbps": Text("speed in Gbit/s"),
    "connector": Text("connector"),
    "cable": Text("cable type"),
    "metres": Text("length in m"),
    "mode": Text("controller type"),
    "cache": Text("cache"),
    "socket": Text("socket"),
    "sockets": Text("sockets"),
    "rack_units": Text("rack units"),
    "bays": Text("drive bays"),
}
_attributes = attrgetter(*_ATTRIBUTE_LABELS)
_ESSENTIAL_ATTRIBUTES: dict[DescribedKind, tuple[str, ...]] = {
    "server": ("rack_units", "socket", "bays"),
    "switch": ("ports", "gbps", "connector"),
    "cable": ("cable", "metres"),
    "cpu": ("model",),
    "memory": ("gigabytes", "generation", "module"),
    "host-adapter": ("ports", "connector"),
    "controller": ("ports", "mode"),
    "nic": ("ports", "gbps", "connector"),
    "boot-mirror": ("gigabytes",),
    "hdd": ("gigabytes", "interface", "duty"),
    "ssd": ("gigabytes", "interface", "form", "endurance", "duty"),
}
"""What a description must state to be proposed for a part whose model it does not name."""
_OWN_MODEL_ONLY = ("server", "switch")
"""Kinds whose products differ in more than a description states. Only a class stands for other models of them."""
_CARDS = ("nic", "host-adapter", "controller")
_OTHER_MAKER_NAMES = {"nvidia": ("mellanox", "connectx"), "broadcom": ("bcm", "lsi")}
_CAPACITY_TOLERANCE = Fraction(2, 100)
"""Makers round: a drive of 1920 GB is also sold as 1.9 TB."""
_MIXED_USE_DWPD = 3
_MIN_SHORT_NAME_LENGTH = 8
"""A name identifies a model without its prefix only if it is long: “2015CS-TNR” does, “650 V3” does not."""
_SPECIFICATION_WORD = re.compile(
    r"\d+(?:x|x\d+|[gt]b?|gbaset|u|k|in|[sl]ff)|\d+x\d+\w*|(?:q?sfp|ddr|gen|lga|sff|rj|om|cat)\d+a?"
)
"""A word with digits that is a specification and no model, such as “64gb”, “12x3”, “sfp28” or “cat6a”."""
_PROXMOX_PRODUCTS = {
    "pbs": r"\b(?:backup|pbs)\b",
    "pmg": r"\b(?:mail|pmg)\b",
    "pve": r"\b(?:p?ve|virtual environment)\b",
}
_SUBSCRIBED_SOCKETS = re.compile(r"\b(\d) ?(?:cpus?|sockets?|sockel)")
"""Captures the number in “2 cpus” or “1 socket”."""
_OTHER_TERM = re.compile(r"\b(?:[2-9] ?(?:y|yrs?|years?|jahren?)|(?!12)\d+ ?mon\w*|monthly|upgrade|training)\b")
"""Anything but a subscription for one year: “3 years”, “36 months” or “upgrade”, but not “12 months”."""
_CARTRIDGE = re.compile(r"cartridge|kassette|datenband|\bmedi(?:a|um)\b")
"""A word for a tape, as in “lto-9 data cartridge” or “lto-9 media”."""
_NO_SINGLE_CARTRIDGE = re.compile(r"clean|reinig|worm|pack|\d+ ?(?:x|pk|pcs|stück)\b|drive|laufwerk|library|label")
"""Other tape products, such as “cleaning cartridge”, “20 pcs” or “tape drive”."""
_CABLE_TYPES = {"RJ45": "cat6a", "FC": "om4", "SAS": "sas"}


def _model_names(part: Part) -> tuple[str, ...]:
    """Return the model names in a part's name, without those that it only gives as examples of its class."""
    words = model_words(part.name.partition("(")[0])
    names = []
    for word, following in zip(words, (*words[1:], ""), strict=True):
        if len(word) >= 4 and re.search(r"\d", word) and not _SPECIFICATION_WORD.fullmatch(word):
            name = word + following if re.fullmatch(r"(?:v|gen)\d+|[dl]x", following) else word
            names.append(name.removeprefix("bcm"))
    return tuple(names)


def _named_models(words: Sequence[str]) -> set[str]:
    """Return the model names that some words may have: perhaps split in two, with a prefix or with a suffix."""
    return set().union(*map(_names_within, (*words, *map("".join, pairwise(words)))))


@lru_cache(maxsize=512)
def _names_within(word: str) -> tuple[str, ...]:
    word = re.sub(r"(?<=\d)g(?=1\d$)", "gen", word)  # “DL380 G12”
    if (digit := re.search(r"\d", word)) is None:
        return ()
    ends = [*(match.start() for match in re.finditer("[a-z]", word) if match.start() > digit.start()), None]
    return tuple(word[start:end] for start in range(min(digit.start(), 3) + 1) for end in ends)


def describe_row(description: str, maker: str, number: str, model_kind: DescribedKind | None) -> PartDescription:
    """Return what a row states. ``model_kind`` is the kind of the model whose name its part number is, if any."""
    if model_kind in _CARDS:  # only the model tells whether a “SAS HBA” connects internal drives or an array
        description = f"{number} {description}"
    return describe_part(description, maker, model_kind)


class _RowModels:
    """The models that a row names in its description or its part number."""

    def __init__(self, described: PartDescription, number: str) -> None:
        self._words = described.words
        self._in_description = _named_models(described.words)
        self._in_number = _named_models(model_words(number))

    def include(self, candidate: _Candidate) -> bool:
        """Return whether the row names a candidate's model."""
        if not self._in_description.isdisjoint(candidate.models):
            return True
        if candidate.is_class:  # the “9005” in its name is a processor series, which any number may contain
            return False
        if not self._in_number.isdisjoint(candidate.models):
            return True
        short_names = (model.lstrip(ascii_lowercase) for model in candidate.models)
        return any(len(name) >= _MIN_SHORT_NAME_LENGTH and name in self._words for name in short_names)


def names_model_of(part: Part, described: PartDescription, number: str) -> bool:
    """Return whether a row's description or part number names a part's model."""
    return _RowModels(described, number).include(_Candidate(part, _model_names(part), part.generic))


def named_gpu(described: PartDescription, catalogue: Catalogue) -> Gpu | None:
    """Return the graphics card that a description names with its model and memory, unlike the cables sold for it."""
    if described.kind is not None or described.unsuitable not in (None, "device"):
        return None
    words = {*described.words, *map("".join, pairwise(described.words))}
    for card in catalogue.gpus:
        gigabytes = card.chips * card.size // GIB
        if words.issuperset(model_words(card.name.partition(",")[0])) and words & {f"{gigabytes}gb", f"{gigabytes}g"}:
            return card
    return None


def named_product(described: PartDescription, catalogue: Catalogue) -> Part | None:
    """Return the subscription, tape cartridge or graphics card that a description names."""
    if described.kind is not None or described.unsuitable == "used" or not described.words:
        return None
    text = " ".join(described.words)
    if "proxmox" in described.words:
        return _named_subscription(text, catalogue)
    if _CARTRIDGE.search(text) and not _NO_SINGLE_CARTRIDGE.search(text):
        named = {*described.words, *map("".join, pairwise(described.words))}
        return next(
            (tape for tape in catalogue.tape_media if tape.use == "data" and model_words(tape.generation)[0] in named),
            None,
        )
    return named_gpu(described, catalogue)


def _named_subscription(text: str, catalogue: Catalogue) -> Part | None:
    """Return the subscription for one year with the product, level and sockets of a description."""
    product = next((name for name, words in _PROXMOX_PRODUCTS.items() if re.search(words, text)), None)
    sockets = int(match[1]) if (match := _SUBSCRIBED_SOCKETS.search(text)) else None
    fitting = (
        part
        for part in catalogue.subscriptions
        if part.product == product and part.level in text.split() and (part.per != "socket" or part.sockets == sockets)
    )
    return None if _OTHER_TERM.search(text) else next(fitting, None)


def specification_of(part: Part) -> PartDescription:
    """Return a catalogue part's kind and attributes in the terms of a description."""
    match part:
        case Cpu():
            return PartDescription("cpu", model=describe_part(part.name).model, cores=part.cores)
        case MemoryModule():
            generation, _, module = part.type.upper().partition(" ")
            return PartDescription(
                "memory", gigabytes=Fraction(part.size, GIB), generation=generation, module=module or None
            )
        case ArrayDrive():
            return PartDescription(gigabytes=Fraction(part.bytes, GB))
        case Drive():
            return _drive_specification(part)
        case BootDevice():
            kit = PartDescription("boot-mirror", gigabytes=Fraction(part.bytes, GB))
            return kit if part.mirrored else replace(kit, kind="ssd", interface="nvme", form="m.2")
        case Adapter():
            return _adapter_specification(part)
        case Controller():
            return PartDescription(
                "controller", ports=part.drives, mode=part.mode, cache=describe_part(part.name).cache
            )
        case Switch() if part.role == "ethernet" and (ports := part.main_ports) is not None:
            return PartDescription("switch", ports=ports.count, gbps=ports.gbps, connector=ports.connector)
        case Cable():
            cable = describe_part(part.name).cable or _CABLE_TYPES.get(part.connector) or "dac"
            gbps = None if part.connector in _CABLE_TYPES else part.gbps
            return PartDescription("cable", cable=cable, metres=Fraction(part.metres), gbps=gbps)
        case Platform():
            return _platform_specification(part)
    return PartDescription()


def _drive_specification(drive: Drive) -> PartDescription:
    common = PartDescription("hdd", gigabytes=Fraction(drive.bytes, GB), interface=drive.interface, form=drive.form)
    if drive.kind == "hdd":
        return common
    bus = describe_part(drive.name.partition("(")[0]).bus
    ssd = replace(common, kind="ssd", bus=bus)
    if drive.dwpd is None:
        return ssd
    return replace(ssd, endurance="mixed" if drive.dwpd >= _MIXED_USE_DWPD else "read")


def _adapter_specification(adapter: Adapter) -> PartDescription:
    ports = adapter.ports
    if ports.medium == "sas":
        return PartDescription("host-adapter", ports=ports.count, connector="SAS", mode="hba")
    kind: DescribedKind = "nic" if ports.medium == "ethernet" else "host-adapter"
    return PartDescription(kind, ports=ports.count, gbps=ports.gbps, connector=ports.connector)


def _platform_specification(platform: Platform) -> PartDescription:
    form = platform.bays[0].form if platform.bays else None
    return PartDescription(
        "server",
        socket=platform.cpu_families[0].partition("-")[0] if platform.cpu_families else None,
        sockets=platform.sockets,
        rack_units=platform.rack_units if platform.form == "rack" else None,
        bays=sum(bay.count for bay in platform.bays if bay.form == form) or None,
        form=form,
    )


def _is_compatible(name: str, stated: Any, specified: Any) -> bool:
    if name == "gigabytes":
        return _is_same_capacity(stated.as_integer_ratio(), specified.as_integer_ratio())
    return bool(stated == specified or (name, stated, specified) == ("endurance", "mixed", "read"))


@lru_cache(maxsize=1024)
def _is_same_capacity(stated: tuple[int, int], specified: tuple[int, int]) -> bool:
    return abs(Fraction(*stated) - Fraction(*specified)) <= Fraction(*specified) * _CAPACITY_TOLERANCE


def _differing_attributes(described: PartDescription, specification: PartDescription) -> Iterator[str]:
    """Yield the attributes that contradict. Slot and memory speed never do: an accepted row keeps its own."""
    for name, stated, specified in zip(
        _ATTRIBUTE_LABELS, _attributes(described), _attributes(specification), strict=True
    ):
        if stated is not None and specified is not None and not _is_compatible(name, stated, specified):
            yield name


def _objections(described: PartDescription) -> Iterator[Text]:
    """Yield why a product can stand for no part, whatever its attributes."""
    if described.unsuitable is not None:
        yield _UNSUITABLE_TEXTS[described.unsuitable]
    if described.is_configured:
        yield Text("the row is a configured server, the part an empty one")
    if described.pieces > 1:
        yield Text("the row is a kit of {n}, the part a single piece", n=described.pieces)
    if described.slot == "proprietary":
        yield Text("the row is a card for a proprietary slot")


def _differences(described: PartDescription, specification: PartDescription) -> Iterator[Text]:
    if not described.unsuitable and described.kind and specification.kind and described.kind != specification.kind:
        yield Text(
            "the row is {theirs}, the part {ours}",
            theirs=KIND_LABELS[described.kind],
            ours=KIND_LABELS[specification.kind],
        )
        return
    yield from _objections(described)
    for name in _differing_attributes(described, specification):
        theirs = _display(name, getattr(described, name))
        ours = _display(name, getattr(specification, name))
        text = Text("{attribute}: {theirs} in the row, {ours} for the part")
        yield text.filled(attribute=_ATTRIBUTE_LABELS[name], theirs=theirs, ours=ours)


def _display(name: str, value: str | int | Fraction) -> Text | str:
    if isinstance(value, str):
        return value.upper() if name not in ("form", "endurance", "cache") else value
    return Text("{value:number}", value=round(value) if name == "gigabytes" else value)


def contradictions(part: Part, description: str, maker: str = "", number: str = "") -> tuple[Text, ...]:
    """Return why a described product cannot stand for a part; empty if nothing that it states speaks against it.

    A server or switch accepts only its own model, unless it is a class. The description or the part number may name
    that model. Any other part accepts any make.
    """
    if normalise_name(description) in (normalise_name(part.full_name), normalise_name(part.name)):
        return ()
    specification = specification_of(part)
    is_named_card = specification.kind in _CARDS and "".join(model_words(number)) in _model_names(part)
    described = describe_row(description, maker, number, specification.kind if is_named_card else None)
    if specification.kind is None:  # the vocabulary does not cover this kind of part
        described = replace(
            described, unsuitable="used" if described.unsuitable == "used" else None, is_configured=False
        )
    found = tuple(_differences(described, specification))
    if found or part.generic or described.kind is None or specification.kind not in _OWN_MODEL_ONLY:
        return found
    if not _model_names(part) or names_model_of(part, described, number):
        return ()
    names_a_model = any(
        len(w) >= 4 and re.search(r"\d", w) and not _SPECIFICATION_WORD.fullmatch(w) for w in described.words
    )
    is_same_maker = maker.casefold() in part.vendor.casefold() or server_maker_of(maker) == part.vendor
    if names_a_model or (isinstance(part, Platform) and not is_same_maker):
        return (Text("the row is another model than {name}; add it as a new part", name=f"{part.vendor} {part.name}"),)
    return ()


class _Candidate(NamedTuple):
    part: Part
    models: tuple[str, ...]
    is_class: bool


class PartMatcher:
    """Proposes the parts of one catalogue for described products."""

    def __init__(self, catalogue: Catalogue) -> None:
        self._catalogue = catalogue

    @cached_property
    def _candidates(self) -> dict[tuple[object, ...], dict[PartDescription, list[_Candidate]]]:
        """The parts by kind, then by specification, which many of them may share."""
        index: dict[tuple[object, ...], dict[PartDescription, list[_Candidate]]] = {}
        for part in self._catalogue.parts.values():
            specification = specification_of(part)
            alike = index.setdefault(_index_key(specification), {}).setdefault(specification, [])
            alike.append(_Candidate(part, _model_names(part), part.generic))
        return index

    @cached_property
    def _kinds_by_model(self) -> dict[str, DescribedKind | None]:
        kinds: dict[str, DescribedKind | None] = {}
        for part in self._catalogue.parts.values():
            if isinstance(part, Platform | Switch | Adapter | Controller) and not part.generic:
                # Digits alone, such as the “5719” of a chip, may be any supplier's article number.
                models = [model for model in _model_names(part) if not model.isdigit()]
                if isinstance(part, Platform) and not models:
                    # The series makes the digits a name, as in “Alletra 4120”.
                    series = "".join(model_words(part.name)[:1])
                    models = [series + model for model in _model_names(part)]
                kinds |= dict.fromkeys(models, specification_of(part).kind)
        return kinds

    def kind_of_model(self, number: str) -> DescribedKind | None:
        """Return the kind of the server, switch or card whose model name a part number is, such as “SR635 V3”."""
        return self._kinds_by_model.get("".join(model_words(number)))

    def matching_parts(self, described: PartDescription, number: str = "") -> tuple[Part, ...]:
        """Return the part that a product can stand for: the one whose model it names, or else one with its data.

        There are several only if the catalogue lists one product for different purposes.
        """
        if described.kind is None or any(_objections(described)):
            return ()
        has_model = described.kind in (*_OWN_MODEL_ONLY, *_CARDS)
        is_complete = _is_complete(described)
        if not (is_complete or has_model) or (described.kind == "nic" and described.ports is None):
            return ()
        groups = self._candidates.get(_index_key(described), {})
        specifications = [specification for specification in groups if _fits(described, specification)]
        same_bus = [specification for specification in specifications if specification.bus == described.bus]
        fitting: list[_Candidate] = []
        for specification in same_bus or specifications:
            fitting += groups[specification]
        found: list[_Candidate] = []
        is_known = False
        if has_model and fitting:
            named = _RowModels(described, number)
            found = list(filter(named.include, fitting))
            # A model that the catalogue knows with other data is not replaced by one with these data.
            is_known = described.kind in _CARDS and any(map(named.include, chain.from_iterable(groups.values())))
        if not found and is_complete and not is_known:
            found = [candidate for candidate in fitting if candidate.is_class or described.kind not in _OWN_MODEL_ONLY]
        return _closest(found, described)


def _is_complete(described: PartDescription) -> bool:
    """Return whether a description states enough to be proposed for a part whose model it does not name."""
    assert described.kind is not None
    needed = _ESSENTIAL_ATTRIBUTES[described.kind]
    if described.cable in ("dac", "aoc") or described.connector == "FC":
        needed += ("gbps",)
    if described.mode == "raid":
        needed += ("cache",)
    return all(getattr(described, name) is not None for name in needed)


def _fits(described: PartDescription, specification: PartDescription) -> bool:
    """Return whether to propose a part. A better endurance may be assigned by hand, but has its own class."""
    return (
        specification.endurance in (None, described.endurance)
        and specification.bus in (None, described.bus)
        and not any(_differing_attributes(described, specification))
    )


def _closest(found: Sequence[_Candidate], described: PartDescription) -> tuple[Part, ...]:
    """Return the candidate with the product's slot, then with its chip maker, then a class, and its namesakes."""
    if len(found) < 2:
        return tuple(candidate.part for candidate in found)
    if described.kind in _OWN_MODEL_ONLY:  # of “SR655 V3” and “SR655 V3, 12x 3.5in”, the first is the usual one
        best = min(found, key=lambda candidate: len(candidate.part.name))
        are_variants_of_best = all(candidate.part.name.startswith(best.part.name) for candidate in found)
        return (best.part,) if are_variants_of_best else ()

    def distance(candidate: _Candidate) -> tuple[bool, ...]:
        if not isinstance(candidate.part, Adapter):
            return (not candidate.is_class,)
        vendor = candidate.part.vendor.casefold()
        spellings = (*vendor.split("/"), *_OTHER_MAKER_NAMES.get(vendor, ()))
        is_same_maker = any(word.startswith(spellings) for word in described.words)
        return described.slot not in candidate.part.slots, not is_same_maker, not candidate.is_class

    name = min(found, key=distance).part.name
    return tuple(candidate.part for candidate in found if candidate.part.name == name)


def _index_key(description: PartDescription) -> tuple[object, ...]:
    return description.kind, description.model, description.generation, description.interface, description.cable
