"""Find the items that a row asks the bidder to supply. Keywords can show that a bid lacks one, but prove no row."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from fractions import Fraction
from functools import lru_cache
from typing import Final, Literal
from unicodedata import normalize

from wizard.model.inputs.tender import Amount, Requirement
from wizard.model.values.units import SECONDS_PER_MINUTE
from wizard.tender.parsing.conditions import RequirementCondition
from wizard.tender.parsing.number_words import NUMBER_WORDS
from wizard.tender.parsing.parser import stated_minimums

BidItem = Literal["switches", "ups", "offsite copy", "tape device", "installation", "migration", "training", "licences"]
_Reading = Literal["asked", "doubtful", "mentioned"]

SERVICE_ITEMS: Final[tuple[BidItem, ...]] = ("installation", "migration", "training")
_MAX_TEXT_LENGTH: Final = 2000
_MAX_LEADING_WORDS: Final = 7

_OLD_VMS: Final = r"(existing|current|bestehende\w*|vorhandene\w*) (\w+ )?(vms|virtu|workloads)"
_NAMES: Final[Mapping[BidItem, str]] = {
    # “top-of-rack switches” or “netzwerkswitch”, but neither “virtual switch” nor “switch over”
    "switches": r"(?<!virtual )(?<!virtuelle )(?<!virtuellen )(?<!distributed )(?<!kvm[- ])(?<!to )(?<!must )"
    r"\b(netzwerk|ethernet|core)?switch(es|e|en|s)?\b(?![- ]?(over|off|between)\b)",
    # “ups” or “usv”, but not “back-ups”
    "ups": r"(?<!back-)(?<!set-)(?<!follow-)(?<!start-)\b(ups|usvs?)\b|uninterruptible power suppl\w+|"
    r"unterbrechungsfreie\w* stromversorgung\w*",
    # “off-site” or “an einem zweiten standort”
    "offsite copy": r"\boff[- ]?site\b|(second|secondary|remote|another|separate|different) (site|location)|"
    r"ausgelagert\w*|auszulagern|auslagerung|außer haus|(zweite|andere|externe|entfernte)\w* standort|"
    r"externe\w* (sicherungs|backup-?)?kopie|georedundant\w*",
    # “tape library” or “bandlaufwerk”
    "tape device": r"\btapes?\b|\blto\b|\blto-?\d+|\bband(laufwerk|bibliothek|sicherung|roboter|wechsler)\w*|"
    r"\bmagnetb\w+|\bauf band\b|autoloader",
    # “installation”, “must install” or “in betrieb zu nehmen”
    "installation": r"\b(grund|erst)?installation\b|\bcommission(ing|ed)?\b|inbetriebnahme\b|\binstalls?\b|"
    r"(?<=be )installed\b|installieren\b|\binstalliert(?= (werden|die|alle|das|den|und)\b)|"
    r"in betrieb (zu nehmen|genommen)|betriebs(bereit|fertig)e?\w* (übergabe|aufbau|zu übergeben|übergeben)|"
    r"\baufbau(?=,| und | der (systeme|server|hardware))|rack[- ]and[- ]stack",
    # “migrate” or “umzug”
    "migration": r"\b(daten)?migration\b|\bmigrat(es?|ed|ing)\b|\bmigrier(en|t)\b|\bumzug\b|"
    # “moving all existing virtual machines” or “überführt die bestehenden vms”
    rf"\b(mov(e|es|ing)|transfer(s|ring)?|überführ\w+|übernahme)(?= (\w+ ){{0,2}}{_OLD_VMS})|"
    r"(?<=zu )überführen\b",
    # “administrator training” or “einweisung”
    "training": r"(?<!ai )(?<!model )\btraining\b|\btrains?\b|(?<=be )trained\b|schulung(en|stage?n?)?\b|"
    r"einweisung\b|zu schulen\b|\bschult\b|geschult werden|einzuweisen",
    # “licences”, “serverlizenzen” or “cals”
    "licences": r"\blicen[cs](es?|ing|ed)\b|lizenz(en|ierung)?\b|lizenzier(en|t)\b|\bcals?\b",
}
_PATTERNS: Final = {item: re.compile(words) for item, words in _NAMES.items()}
_CONTEXTS: Final[Mapping[BidItem, re.Pattern[str]]] = {
    "offsite copy": re.compile(r"backup|back-up|backed up|sicherung|gesichert"),
    "migration": re.compile(r"migr|umzug|\bvms\b|virtu|workload"),
    "licences": re.compile(r"windows|microsoft|sql[- ]server"),
}
"""What the same clause must also name."""
_OTHER_MEANINGS: Final[Mapping[BidItem, re.Pattern[str]]] = {
    # “live migration” or “migration zwischen den knoten”
    "migration": re.compile(
        r"(live|storage|online|hot|cold)[- ]?migr|between|zwischen|running vms|running virtual|laufende\w* (vms|virt)|"
        r"im laufenden betrieb|automati|(an)?other (host|node)|anderen (host|knoten)"
    ),
    # “installation of updates” or “no agent is installed”
    "installation": re.compile(r"updates?\b|patch|agent|unattended|automati|\biso\b|driver|treiber|guest|gast"),
}
_QUALIFICATION: Final = re.compile(
    r"\b(completed|attended|undergone|certified|experience|references?|absolviert|teilgenommen|zertifiziert\w*|"
    r"erfahrung\w*|referenz\w*|nachweis\w*|nachzuweisen)\b"
)
"""Says what the bidder's staff have done before, as in “must have completed vendor training”."""
_FEATURE_AFTER: Final = re.compile(
    r"[- ](support|monitoring|integration|compatibility|management|ports?|tools?|wizards?|guides?|manuals?|materials?|"
    r"documentation|plans?|concept|failures?|costs?|unterstützung|überwachung|anbindung|kompatibilität|werkzeuge?|"
    r"konzept|ausfall|ausfalls|experience|kits?)\b"
)
"""Makes the item part of another noun, as in “tape support” or “usv-anbindung”."""

_BUYER: Final = (
    r"(buyer|customer|client|purchaser|(contracting )?authority|college|university|council|school|hospital|trust|"
    r"auftraggeber(in|s)?|ag|kunden?|stadt|gemeinde|hochschule|vergabestelle)\b"
)
_SUPPLIER: Final = (
    r"(supplier|bidder|contractor|tenderer|vendor|provider|auftragnehmer(in)?|bieter(in)?|anbieter|lieferant)s?\b"
)
_SUPPLIERS_TASK: Final = re.compile(rf"^(the |der |die )?{_SUPPLIER}|(by the|durch den|vom) ({_SUPPLIER}|an\b)")
"""Such as “the supplier must …” or “… erfolgt durch den an”."""
_NOT_ASKED: Final = re.compile(
    # “provided by the customer” or “the college will supply”
    r"(provided|supplied|performed|carried out|done|purchased|procured|installed|migrated|made available) (\w+ )?"
    rf"by (us\b|(the )?{_BUYER})|"
    rf"\b({_BUYER}|we) (will |already |itself )*(provide|suppl(y|ies)|has|have|owns?|perform|migrate|install|"
    r"carr(y|ies) out|stellt|liefert|besitzt|verfügt|übernimmt|führt|migriert|installiert|beschafft)s?\b|"
    # “werden vom auftraggeber gestellt”, “bauseits” or “sind bereits vorhanden”
    rf"(vom|von der|durch den|durch die|seitens de[sr]) {_BUYER}.{{0,60}}?"
    r"(gestellt|geliefert|beschafft|durchgeführt|migriert|installiert)|"
    rf"erfolg(t|en) (durch|seitens) \w+ {_BUYER}|(stellt|übernimmt|liefert) (der|die) {_BUYER}|"
    r"beigestellt|beistellung\w*|bauseit\w+|(kunden|auftraggeber)seitig\w*|(ist|sind) (bereits )?vorhanden|"
    r"(procured|purchased|covered) (under|separately)|(separat|gesondert) beschafft|"
    r"already (in place|exists?|available|owned)|"
    # “not part of this tender” or “nicht zu liefern”
    r"\bnot (be |to be )?(required|needed|part of|in scope|supplied|included|offered|quoted|priced)|"
    r"out of scope|^no\b|^keine?\b|"
    r"\bnicht (erforderlich|bestandteil|teil|gegenstand|zu liefern|anzubieten|benötigt|gefordert)|"
    r"\b(without|ohne)( an?| eine?n?)? (switch|ups|usv|tape)"
)
_DEMAND: Final = re.compile(
    r"\b(suppl(y|ied)|deliver(ed|y|s)?|provide[ds]?|provision|include[ds]?|offer(ed)?|quoted?|required|perform(ed)?|"
    r"carr(y|ied) out|part of the (bid|offer|delivery|scope)|(mit)?(zu)?liefern|liefert|(mit)?geliefert|lieferung|"
    r"lieferumfang|leistungsumfang|anzubieten|anbieten|angeboten|enthalten|enthält|umfasst|bereitzustellen|"
    r"bereitgestellt|durchzuführen|durchgeführt|durchführen|vorzusehen|einzukalkulieren|bestandteil|erforderlich|"
    r"gefordert|übernimmt|(?<=vorhanden )sein)\b"
)
"""Such as “must be supplied” or “ist zu liefern”."""
_CAPABILITY: Final = re.compile(
    r"\bsupport(s|ed|ing)?\b|compatib|\b(able|possible|capable|ability|can|allows?|enables?|later|future)\b|"
    r"unterstütz|kompatib|möglich|\b(kann|können|lassen|lässt|später\w*)\b|nachrüst|erweiterbar|fähig"
)
"""Such as “must support” or “muss möglich sein”."""
_OPTION: Final = re.compile(r"\boption|if (required|needed|necessary)|where required|bei bedarf|falls|sofern|\bggf")
_VERB: Final = re.compile(
    r"\b(must|shall|should|will|is|are|has|have|needs?|muss|müssen|soll|sollen|sollte|ist|sind|wird|werden|hat)\b"
)
_EXISTING: Final = re.compile(r"\b(existing|current|our|vorhandene\w*|bestehende\w*|bisherige\w*)\b")
_REPLACEMENT: Final = re.compile(r"replac|ersetz|ablös|austausch|auszutausch")
_LEAD_IN: Final = re.compile(
    # “the supplier must also provide”, “der auftragnehmer liefert”, “es sind” or “two days of”
    rf"^(the |der |die |das )?({_SUPPLIER}|solution|bid|offer|price|tender|delivery|angebot|lösung|preis|lieferumfang) "
    r"((must|shall|will|should|is to|also|muss|soll|hat|auch) )*"
    r"((supply|supplies|provides?|delivers?|includes?|offers?|quote for|quote|performs?|carry out|"
    r"liefert|enthält|umfasst|übernimmt|führt) )?|"
    r"^(es (sind|ist|werden|wird|muss|müssen)|im (lieferumfang|angebot) (sind|ist|muss|müssen)|"
    r"(zu liefern|anzubieten) (ist|sind)|supply|provide|include|deliver) (of )?|"
    r"\b((delivery|supply|provision|days?|hours?|pair|set) of|lieferung von|top[- ]of[- ]rack|on[- ]site|vor[- ]ort)\b"
)
_LINKING_WORD: Final = re.compile(
    r"\b(to|with|from|on|in|for|via|by|of|at|across|over|during|after|before|when|if|über|mit|"
    r"an(?= (die|das|den|eine))|auf|zu|zum|zur|für|von|vom|bei|beim|im|nach|vor|während)\b"
)
_CONJUNCTION: Final = re.compile(r".*(,|\b(and|und|sowie|including|plus|incl|inkl|inklusive|einschließlich)\b\.?)")
_CLAUSE_END: Final = re.compile(
    r"(?<!\bmind)(?<!\bmin)(?<!\bmax)(?<!\binkl)(?<!\bincl)(?<!\bbzw)(?<!\bca)(?<!\bggf)(?<!\b\w)[.!?] |[;\n]|"
    rf",? (?:but|aber|whereas) |,? (?:and|und) (?=(?:the|der|die) (?:{_BUYER}|{_SUPPLIER}))"
)
_NUMBER: Final = rf"(?<![\w.,-])(\d{{1,2}}|{'|'.join(NUMBER_WORDS)})"
_SWITCH_COUNT: Final = re.compile(rf"{_NUMBER}(?: ?[x×])? (?!g|port|he\b|u\b)(?:\S+ ){{0,4}}?\S*switch")
_DAYS: Final = re.compile(
    rf"{_NUMBER}[- ]?(?:days?\b|(?:schulungs)?tag(?:e|en)?\b|tägig)(?! (?:before|after|vor|nach)(?! ort))"
)
_QUANTITY: Final = re.compile(
    # “2 x lto-9 drive” or “100 windows server cals”, but not “19 zoll usv”
    rf"^(at least |min\S* )?(\d{{1,4}}|one|{'|'.join(NUMBER_WORDS)})( ?[x×])? "
    r"(?!(gb\S*|g|ports?|he|u|zoll|inch|k?va|k?w|tb|min\w*|sec\w*|sek\w*)\b)|"
    # A cell of the row, such as “menge: 2”
    r"\b(quantity|qty|menge|anzahl|stückzahl)\.?: [1-9]"
)
_SHORT_DEMAND: Final = re.compile(
    r"\b(to be|requires?|benötig\w+|including|incl|inkl|inklusive|einschließlich)\b|"
    r"^(install|commission|train|migrate (all|the))\b"
)
"""How a row demands an item without a modal verb, as in “backups to be held off site” or “install the servers”."""
_SUPPLY_HEADING: Final = re.compile(
    r"scope of (supply|delivery|work|services)|deliverables|(liefer|leistungs)umfang|zu liefern"
)
_DEADLINE: Final = re.compile(r"\b(within|innerhalb|binnen|spätestens|nach|after|up to|bis zu|max\S*) (\w+ )?$")
"""Before a number of days, it says when the training takes place, or how long it may last."""
_PORT_SPEED: Final = re.compile(r"(?<![\d.,])(\d{1,3})[- ]?(?:gbe|gbit|gbps|gb/s|g\b|gigabit)")
_LICENCE_KINDS: Final = {
    "windows": r"windows[- ]server",
    "windows-datacenter": r"windows[^,]*data ?cent(er|re)",
    "sql": r"sql[- ]server",
    "sql-enterprise": r"sql[^,]*enterprise",
    "cal": r"\bcals?\b|client access|zugriffslizenz",
}


def requested_items(requirement: Requirement) -> tuple[RequirementCondition, ...]:
    """Return a condition for each item that a row asks for. It is not certain if the row may only mention the item."""
    if requirement.klass == "information":
        return ()
    return _requested_items(requirement.full_text[:_MAX_TEXT_LENGTH], requirement.headings)


def named_service_when_sent(text: str, item: BidItem) -> bool:
    """Return whether an item's description stood for a service, in a bid that was sent before items had marks."""
    return _PATTERNS[item].search(text.lower()) is not None


@lru_cache(maxsize=16_384)
def _requested_items(text: str, headings: tuple[str, ...]) -> tuple[RequirementCondition, ...]:
    folded = normalize("NFC", text).lower()
    if not any(pattern.search(folded) for pattern in _PATTERNS.values()):
        return ()
    if any(_NOT_ASKED.search(heading.lower()) for heading in headings):
        return ()
    lists_supplies = bool(headings) and _SUPPLY_HEADING.search(headings[-1].lower()) is not None
    conditions: dict[BidItem, RequirementCondition] = {}
    for part in _CLAUSE_END.sub("\n", folded).splitlines():
        clause = " ".join(part.split()).rstrip(".")
        for item, reading in _read_clause(clause):
            if reading != "mentioned" and not (item in conditions and conditions[item].is_certain):
                is_certain = reading == "asked" and (lists_supplies or not _is_bare_fragment(item, clause))
                conditions[item] = _condition(item, clause, is_certain=is_certain)
    return tuple(conditions.values())


def _is_bare_fragment(item: BidItem, clause: str) -> bool:
    """Return whether a clause has neither a demand nor a quantity. “VM migration” may be a service or a feature."""
    if any(words.search(clause) for words in (_VERB, _DEMAND, _SHORT_DEMAND, _SUPPLIERS_TASK, _QUANTITY)):
        return False
    amount = _condition(item, clause, is_certain=False).amount
    return amount is None or amount.unit != "count"


def _read_clause(clause: str) -> Iterator[tuple[BidItem, _Reading]]:
    matches = {item: match for item, pattern in _PATTERNS.items() if (match := pattern.search(clause))}
    follows_request = False
    for item in sorted(matches, key=lambda item: matches[item].start()):
        lacks_context = item in _CONTEXTS and not _CONTEXTS[item].search(clause)
        has_other_meaning = item in _OTHER_MEANINGS and _OTHER_MEANINGS[item].search(clause)
        names_supplier = re.search(_SUPPLIER, clause) is not None
        if lacks_context or (has_other_meaning and not names_supplier):
            continue
        reading = _read_item(item, clause, matches[item], follows_request=follows_request)
        if reading == "asked" and (has_other_meaning or _OPTION.search(clause)):
            reading = "doubtful"
        follows_request = reading == "asked"
        yield item, reading


def _read_item(item: BidItem, clause: str, match: re.Match[str], *, follows_request: bool) -> _Reading:
    before = clause[: match.start()]
    if _FEATURE_AFTER.match(clause, match.end()):
        return "mentioned"
    if item in SERVICE_ITEMS and _QUALIFICATION.search(clause):
        return "doubtful" if _DEMAND.search(clause) or _is_lead_in(before) else "mentioned"
    if _NOT_ASKED.search(clause):
        return "doubtful" if _DEMAND.search(_NOT_ASKED.sub("", clause)) else "mentioned"
    is_existing = _EXISTING.search(" ".join(before.split()[-4:])) is not None
    if is_existing and item not in (*SERVICE_ITEMS, "offsite copy"):
        return "doubtful" if _REPLACEMENT.search(clause) else "mentioned"
    is_demanded = _DEMAND.search(clause) is not None
    is_capability = _CAPABILITY.search(clause) is not None
    is_fragment = not (_VERB.search(clause) or is_capability)
    if _is_lead_in(before) and (is_demanded or is_fragment):
        # As in “tape libraries must be supported and the drivers provided”.
        return "doubtful" if is_capability and not _is_demanded_first(clause, match) else "asked"
    if is_capability:
        return "doubtful" if item in ("switches", "ups") and _is_lead_in(before) else "mentioned"
    is_listed = _is_lead_in(_CONJUNCTION.sub("", before))
    if is_listed and (is_demanded or (is_fragment and (follows_request or item in SERVICE_ITEMS))):
        return "asked"
    return _read_elsewhere(item, clause, before)


def _read_elsewhere(item: BidItem, clause: str, before: str) -> _Reading:
    """Read an item that is neither what a clause is about nor part of a list of supplies."""
    if item == "offsite copy":
        return "asked"
    if item in SERVICE_ITEMS:
        is_supplier_task = _SUPPLIERS_TASK.search(clause) is not None
        last_words = " ".join(before.split()[-2:])
        is_circumstance = (
            _LINKING_WORD.search(last_words.removesuffix("zu").removesuffix("responsible for")) is not None
        )
        if re.search("commissioned|in betrieb", clause) and item == "installation":
            return "asked"
        if is_circumstance or _EXISTING.search(" ".join(before.split()[-1:])):
            return "mentioned" if item == "installation" and not is_supplier_task else "doubtful"
        is_about_old_vms = item == "migration" and _EXISTING.search(clause) is not None
        return "asked" if is_supplier_task or is_about_old_vms else "doubtful"
    is_connected = item in ("switches", "ups") and _LINKING_WORD.search(" ".join(before.split()[-4:]))
    return "mentioned" if is_connected and not _DEMAND.search(clause) else "doubtful"


def _is_demanded_first(clause: str, match: re.Match[str]) -> bool:
    """Return whether an ability only describes the item, as in “a UPS that supports SNMP must be supplied”."""
    capability = _CAPABILITY.search(clause)
    if capability is None or capability.start() < match.start():
        return False
    between = clause[match.end() : capability.start()]
    return _DEMAND.search(clause[: capability.start()]) is not None or not _VERB.search(between)


def _is_lead_in(before: str) -> bool:
    """Return whether the words before an item only count, describe or demand it."""
    words = _LEAD_IN.sub(" ", before.lstrip())
    is_short = len(words.split()) <= _MAX_LEADING_WORDS
    return is_short and not (_LINKING_WORD.search(words) or _VERB.search(words) or _CAPABILITY.search(words))


def _condition(item: BidItem, clause: str, *, is_certain: bool) -> RequirementCondition:
    """Return the condition with the number, speed, runtime or edition that a clause states for its item."""
    amount = None
    speed = None
    kinds = set[str]()
    if item == "switches":
        amount = _count(_SWITCH_COUNT.search(clause))
        if speeds := [int(number) for number in _PORT_SPEED.findall(clause)]:
            speed = min(speeds)  # The faster ports may be uplinks.
    elif item == "training":
        durations = (days for days in _DAYS.finditer(clause) if not _DEADLINE.search(clause[: days.start()]))
        amount = _count(next(durations, None))
    elif item == "ups":
        times = [amount for amount, _ in stated_minimums(clause) if amount.unit == "seconds"]
        amount = min(times, key=lambda time: time.number, default=None)
        if amount is not None and amount.number < SECONDS_PER_MINUTE:
            amount = None
    elif item == "tape device" and re.search("library|bibliothek|autoloader|roboter|wechsler", clause):
        kinds.add("library")
    elif item == "licences":
        kinds = {kind for kind, words in _LICENCE_KINDS.items() if re.search(words, clause)}
    return RequirementCondition(
        item,
        amount,
        "at least",
        kinds=frozenset(kinds),
        speed=None if speed is None else ("at least", Fraction(speed)),
        is_certain=is_certain,
    )


def _count(match: re.Match[str] | None) -> Amount | None:
    return None if match is None else Amount("count", NUMBER_WORDS.get(match[1]) or int(match[1]))
