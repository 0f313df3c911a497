"""Recognise a server part by its description; the words are in ``resources/part_vocabulary.toml``."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import cast

from wizard.model.parts.part_description import DescribedKind, PartDescription, Unsuitability
from wizard.prices.reading.part_attributes import (
    Fields,
    capacities,
    drive_capacity,
    processor_model,
    read_accessory,
    read_attributes,
)
from wizard.prices.reading.part_vocabulary import MAX_LENGTH, first_match, normalise_description, part_vocabulary
from wizard.prices.reading.server_bays import BAY_GROUP, CLAUSE_END

_SEPARATOR = re.compile(r"[,;/()]")
_PUNCTUATION = re.compile(r"[^a-z0-9\s]")
_TARGET = re.compile(r" (?:for|für|pour|compatible|kompatibel|passend) ")
"""The word before what a product is for, as in “ram for poweredge r760”."""
_SPECIFICATION = re.compile(r"\d ?(?:[gt]b|gbe|gbit)|\bports?\b|-\d{1,2}[ie]\b|\d-?cores?\b")
"""A technical figure, such as “32gb”, “2 ports”, “9560-8i” or “16-core”."""
_BASE_WARRANTY = re.compile(r"\W+[13][- ]?(?:yrs?|years?|jahre?) (?:base |limited )?(?:warranty|garantie)\W*$")
"""The warranty at the end of a description, as in “poweredge r360, 3 years base warranty”."""
_PROCESSOR_OPTION = re.compile(r"\b(?:processor|prozessor|cpu)(?:$| (?:option|kit|upgrade|fio))")
"""A processor sold for a server, as in “dl380 xeon 6526y processor kit”."""
_SERVER_FAMILY = re.compile("poweredge|proliant|thinksystem|primergy")
"""A maker's line of servers, as in “dell poweredge”."""
_SOLID_STATE = re.compile(r"\b(?:ssd|nvme|solid[- ]state)\b")
_KIT_FOR_A_CARD = re.compile(r"(?<!customer)(?<!cus)(?<!kunden)(?<!option)(?<!adapter)(?<!fio)[- ]kit\b")
"""Parts for a card, such as “cable kit”, but not the card itself, as in “adapter kit” or “customer kit”."""
_HEIGHT = re.compile(r"\b\d ?(?:u|he)\b|tower")
_OTHER_THAN_BAYS = re.compile(r"ssd|solid|drive|m\.2|pcie|\d[gt]\b")
"""A drive or a card, as in “dl380 gen11 nvme ssd” or “r760 960g sata”."""
_KIT_FOR_BAYS = re.compile(r"\b(?:kit|cables?|enablement|upgrade|option)\b")
_SIGNS_OF_SERVER = 3
"""Accessories are named after a server with its height, or with its bays, but hardly with more than that."""
_COMPONENTS = ("memory", "ssd", "hdd", "nic")
_HPE_MODELS = ("dl320", "dl325", "dl340", "dl345", "dl360", "dl365", "dl380", "dl385", "dl560", "dl580")
_SERVER_MODEL = re.compile(
    r"(?<![\w-])(?:([dm]l\d[\dx]{1,2}a?|s[rt]\d{3}a?|[rt]x\d{3,4})|([rt][1-9]\d[05]5?(?:x[ads]2?)?|[rt][4679]\d[12]5)"
    r"|(?:gen ?|g)(9|1[0-3])(\+| plus)?|([vm][2-8]))(?![\w.])"
)
"""A server model or generation.

Its groups, in order, match “dl380”, Dell's “r760xs”, “gen10”, the plus of “gen10 plus”, and “v3”.
"""


def model_words(text: str) -> tuple[str, ...]:
    """Return the words of a name as lower-case letters and digits; ``X710-DA2`` is one word."""
    return tuple(_PUNCTUATION.sub("", _SEPARATOR.sub(" ", text.casefold())).split())


def may_be_server_part(text: str) -> bool:
    """Return whether a description names any server part or accessory; this is much faster than describing it."""
    vocabulary = part_vocabulary()
    text = text[:MAX_LENGTH].casefold()
    # Most rows of a distributor's list are other devices, and their words are the quickest to find.
    wanted = vocabulary.beside_devices if vocabulary.unsuitable["device"].search(text) else vocabulary.any_part
    return wanted.search(text) is not None


def is_discontinued(text: str) -> bool:
    """Return whether a description or status says that a product can no longer be ordered."""
    return part_vocabulary().discontinued.search(normalise_description(text)) is not None


def server_maker_of(name: str) -> str | None:
    """Return the server maker that the name of a manufacturer or server stands for, spelled as in the catalogue.

    Examples
    --------
    >>> [server_maker_of(name) for name in ("Hewlett Packard Enterprise", "PowerEdge R760", "Samsung", "Dell/HPE")]
    ['HPE', 'Dell', None, None]
    """
    makers = _makers_of_name(name)
    return makers[0] if len(makers) == 1 else None


@lru_cache(maxsize=1024)
def _makers_of_name(name: str) -> tuple[str, ...]:
    return _named_makers(normalise_description(name))


def _named_makers(text: str) -> tuple[str, ...]:
    vocabulary = part_vocabulary()
    if (first := vocabulary.any_maker.search(text)) is None:
        return ()
    return tuple(maker for maker, words in vocabulary.server_makers.items() if words.search(text, first.start()))


@lru_cache(maxsize=1024)  # each step of an import asks about the same row and class again
def describe_part(description: str, maker: str = "", model_kind: DescribedKind | None = None) -> PartDescription:
    """Return what a description, and the manufacturer column beside it, state about a product.

    ``model_kind`` is the kind of the model that the part number names. It applies if the description leaves that open.

    Examples
    --------
    >>> module = describe_part("128GB 5600MT/s DDR5 ECC Reg DIMM (Kit of 4)")
    >>> module.kind, int(module.gigabytes), module.module, module.pieces
    ('memory', 32, 'RDIMM', 4)
    >>> describe_part("Fan kit for EPYC 8224P").unsuitable
    'accessory'
    """
    return _describe(description, maker, model_kind)


@lru_cache(maxsize=16_384)  # an import asks about each row when it selects, proposes, checks and accepts it
def _describe(description: str, maker: str, model_kind: DescribedKind | None) -> PartDescription:
    vocabulary = part_vocabulary()
    text = normalise_description(description)
    signs = _count_server_signs(text)
    if signs >= _SIGNS_OF_SERVER:
        return _describe_server(text, maker)
    product = _without_extras(text)
    head = _TARGET.split(product, maxsplit=1)[0]  # “RAM for PowerEdge R760” is no server
    kind = _kind(head)
    unsuitable = _unsuitability(kind, head, product, text)
    if unsuitable in (None, "accessory", "service") and (fields := _accessory(head, text, maker)):
        # The name of a drive cage or a heat sink usually has the server's model and height.
        is_named_like_server = fields["accessory"] in ("drive-cage", "heat-sinks")
        fields["may_be_server"] = signs == _SIGNS_OF_SERVER - 1 and not is_named_like_server
        return PartDescription(words=model_words(head), **fields, **_read_servers(text, maker, None))
    if kind is None and unsuitable is None:
        kind = model_kind
    if kind is None:
        may_be_gpu = unsuitable == "device" or "nvidia" in text  # a catalogue's graphics cards are matched by name
        if vocabulary.named_products.search(head):
            return PartDescription(unsuitable=unsuitable, words=model_words(text))
        return PartDescription(unsuitable=unsuitable, words=model_words(head) if may_be_gpu else ())
    aliases = [name for name, words in vocabulary.models.items() if words.search(head)] if kind == "nic" else []
    fields = {"kind": kind, "unsuitable": unsuitable, "words": (*model_words(head), *aliases)}
    return PartDescription(**fields | read_attributes(kind, text) | _read_servers(text, maker, kind))


def _count_server_signs(text: str) -> int:
    """Return how much speaks for a whole server; 0 unless the description names one before any other product."""
    vocabulary = part_vocabulary()
    name = vocabulary.server_names.search(text)
    if name is None:
        return 0
    extra = vocabulary.any_extra.search(text)
    lead = text[: extra.start()] if extra else text
    before_name = text[: name.start()]
    if len(lead) < name.end() or _TARGET.search(f" {before_name}") or _kind(before_name) is not None:
        return 0
    if vocabulary.other_equipment.search(lead) and not vocabulary.kinds["server"].search(lead):
        return 0
    first_clause = CLAUSE_END.split(text[name.start() :], maxsplit=1)[0]
    if _TARGET.search(first_clause) and not vocabulary.server_nouns.search(first_clause):
        return 0
    accessories = [words for words in vocabulary.accessories.values() if words.search(text)] if extra else []
    signs = [
        _HEIGHT.search(lead),
        vocabulary.server_nouns.search(lead),
        vocabulary.whole_server.search(lead),
        extra and CLAUSE_END.search(text, name.end(), extra.start()),
        len(accessories) > 1,
    ]
    count = sum(map(bool, signs))
    if _has_own_bays(text):
        count += 2  # Few other products have drive bays.
    return count


def _has_own_bays(text: str) -> bool:
    """Return whether a description has bays, other than those of an “8SFF drive cage” or an “8x 2.5in cable kit”."""
    vocabulary = part_vocabulary()
    bays = BAY_GROUP.search(text)
    if bays is None:
        return False
    clause = CLAUSE_END.split(text[bays.end() :], maxsplit=1)[0]
    return not (_KIT_FOR_BAYS.search(clause) or vocabulary.accessories["drive-cage"].search(clause))


def _describe_server(text: str, maker: str) -> PartDescription:
    """Describe a server. The accessories, services and devices that its description names come with it."""
    is_used = part_vocabulary().unsuitable["used"].search(text)
    fields: Fields = {
        "kind": "server",
        "unsuitable": "used" if is_used else None,
        "words": model_words(_without_extras(text)),
    }
    return PartDescription(**fields | read_attributes("server", text) | _read_servers(text, maker, "server"))


def product_head(text: str) -> str:
    """Return a normalised description without what comes with the product, and without what it is for."""
    return _TARGET.split(_without_extras(text), maxsplit=1)[0]


def _without_extras(text: str) -> str:
    """Return a description without what comes with the product, such as a bracket or its standard warranty."""
    vocabulary = part_vocabulary()
    product = vocabulary.included.split(text, maxsplit=1)[0].rstrip()
    if stated := _SPECIFICATION.search(product):
        product = product[: stated.end()] + vocabulary.features.sub("", product[stated.end() :])
    if ("warranty" in product or "garantie" in product) and (warranty := _BASE_WARRANTY.search(product)):
        before = product[: warranty.start()]
        return before if vocabulary.kinds["server"].search(before) else product
    return product


def _kind(head: str) -> DescribedKind | None:
    kinds = part_vocabulary().kinds
    kind: DescribedKind | None = first_match(kinds, head)
    if kind == "server" and not _is_server(head):
        kind = first_match({name: words for name, words in kinds.items() if name != "server"}, head)
        # Without a capacity or a drive's name, “NVMe” beside a server's model describes its bays.
        is_product = capacities(head) or _OTHER_THAN_BAYS.search(head) or part_vocabulary().option_nouns.search(head)
        if kind == "ssd" and not is_product:
            kind = "server"
    return "ssd" if kind == "hdd" and _SOLID_STATE.search(head) else kind


def _is_server(head: str) -> bool:
    """Return whether a description that names a server is of that server; those of its options often name it too."""
    vocabulary = part_vocabulary()
    if processor_model(head):
        return bool(capacities(head)) or not _PROCESSOR_OPTION.search(head)
    if vocabulary.option_nouns.search(head.partition(",")[0]):
        return False
    if vocabulary.whole_server.search(head) or vocabulary.server_nouns.search(head):
        return True
    return not re.search(r"[^\W\d]{2}", vocabulary.server_filler.sub("", vocabulary.kinds["server"].sub("", head)))


def _unsuitability(kind: DescribedKind | None, head: str, product: str, text: str) -> Unsuitability | None:
    vocabulary = part_vocabulary()
    if kind in ("cpu", "memory", "ssd", "hdd") and _is_computer(kind, head):
        return "device"
    if kind not in (None, "server", "switch") and "chassis" in head:  # it lists the drives and controllers that fit
        return "accessory"
    if kind in ("nic", "controller", "host-adapter") and _KIT_FOR_A_CARD.search(head):
        return "accessory"
    if kind == "server" and (vocabulary.whole_server.search(head) or capacities(head)):
        product = product.partition(",")[0]  # a list of what the server has follows
    for name, words in vocabulary.unsuitable.items():
        if words.search(product if name in ("accessory", "service") else text):
            return cast("Unsuitability", name)
    return "device" if kind in _COMPONENTS and vocabulary.other_equipment.search(text) else None


def _is_computer(kind: DescribedKind, text: str) -> bool:
    """Return whether a description combines a processor with memory or a drive, or memory with a drive."""
    if kind == "cpu":
        return bool(capacities(text) and processor_model(text))
    if kind == "memory":
        return bool(_SOLID_STATE.search(text) or part_vocabulary().kinds["hdd"].search(text))
    return "gb ram" in text


def _accessory(head: str, text: str, maker: str) -> Fields | None:
    """Return the fields of a server's accessory; ``head`` is its description without what it has or is for."""
    vocabulary = part_vocabulary()
    name: str | None = vocabulary.any_accessory.search(head) and first_match(vocabulary.accessories, head)
    if name is None or vocabulary.other_equipment.search(f"{maker.casefold()} {text}"):
        return None
    exceptions = vocabulary.accessory_exceptions.get(name)
    evidence = vocabulary.accessory_evidence.get(name)
    if vocabulary.whole_server.search(head) or drive_capacity(head) or (exceptions and exceptions.search(head)):
        return None
    if evidence and not (evidence.search(text) or _SERVER_FAMILY.search(text) or _server_models(text)):
        return None
    fields = read_accessory(name, text)
    if name == "supplies" and "watts" not in fields:
        return None
    return fields | {"accessory": name, "unsuitable": "service" if name in ("management", "warranty") else "accessory"}


def _read_servers(text: str, maker: str, kind: DescribedKind | None) -> Fields:
    """Return the servers that a product is for. A product for the servers of several makers is neutral."""
    target = None if kind == "server" else _TARGET.search(text)
    named = (target and _named_makers(text[target.start() :])) or _makers_of_name(maker) or _named_makers(text)
    if len(named) > 1:
        return {}
    models = () if kind in ("server", "switch", "cable") else _server_models(text)
    if kind == "controller":  # “MR416i-p Gen11” is the controller's own name; later servers take it too
        models = tuple(model for model in models if not model.startswith("Gen"))
    return {"server_maker": next(iter(named), None), "server_models": models}


def _server_models(text: str) -> tuple[str, ...]:
    """Return the servers that a text names. A generation belongs to the models before it: “SR630/SR650 V4”."""
    found: list[str] = []
    models: list[str] = []
    has_generation = False
    for match in _SERVER_MODEL.finditer(text):
        model, dell_model, generation, plus, version = match.groups()
        if dell_model:
            found.append(dell_model[0].upper() + dell_model[1:])
        elif model:
            if has_generation:
                models = []
            models += _expand_model(model)
            has_generation = False
        elif _is_generation(text[: match.start()], match[0], bool(models)):
            suffix = version.upper() if version else f"Gen{generation}"
            if plus:
                suffix += " Plus"
            found += [f"{name} {suffix}" for name in models] or [suffix]
            has_generation = True
    if not has_generation:
        found += models
    return tuple(dict.fromkeys(found))


def _expand_model(model: str) -> list[str]:
    """Return the upper-case names that a model stands for; in HPE's “DL3x0”, the x is any digit."""
    if not (model.startswith("dl") and "x" in model):
        return [model.upper()]
    pattern = model.replace("x", ".")
    return [name.upper() for name in _HPE_MODELS if re.fullmatch(pattern, name)]


def _is_generation(before: str, word: str, follows_a_model: bool) -> bool:
    """Return whether a word such as “V2” is a generation of servers, and not the version of the product."""
    if word.startswith("gen"):
        return True
    lead = r"(?:[dm]l|s[rt]|[rt]x)\w{2,4}" if follows_a_model else "thinksystem|proliant"
    # Other generations may stand in between, as “sr650 v2/” does before “v3”.
    return re.search(rf"(?:{lead}) (?:[gvm]\d+ ?[/,&] ?)*$", before) is not None
