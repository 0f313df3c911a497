"""The German and English vocabulary of the requirement parser.

A sentence with any other word is left to the bidder. A word's meaning is a subject (``cores``), a kind (``+ecc``), a
scope (``@each``), a comparison (``=at least``), a qualifier of the whole sentence (``~available``), a clause boundary
(``|``), or nothing (an empty string). Patterns are tried in order on case-folded text, in which ß is ss.
"""

from __future__ import annotations

import re
from collections.abc import Mapping

from wizard.tender.parsing.product_words import FILLER_WORDS, HARDWARE_WORDS, SOFTWARE_WORDS

_SERVER = (
    r"(?:(?:virtualisierungs|cluster|server|virtuali[sz]ation|compute|hypervisor|hci|physical|physischen?)[- ]?)?"
    r"(?:server(?:s|n|systemen?)?|knotens?|hosts?|nodes?)"
)
_SERVER_FAILURE = (
    r"(?:ausfalls?|verlusts?|failure|loss|outage) (?:eines|einer|von einem|von|zweier|of a|of an|of any|of) "
    r"?(?:one |two |three |\d |zwei |drei |beliebigen |einzelnen |single |any )*" + _SERVER
)
_USABLE = r"nutzbare?[nrsm]?|netto|usable|net"
_GUESTS = (
    r"(?:virtuelle[nr]? (?:maschinen?|server[ns]?)|vms?|gästen?|gastsystemen?|virtual (?:machines?|servers?)|guests?)"
)

WORD_PATTERNS: tuple[tuple[str, str], ...] = (
    *HARDWARE_WORDS,
    *SOFTWARE_WORDS,
    # Scopes.
    (
        "@failed",
        r"(?:auch )?(?:nach|beim?|trotz|im falle|after|following|despite|during|in case of|with)"
        r" (?:dem |einem |des |the |a )?" + _SERVER_FAILURE,
    ),
    (
        "@failed",
        r"(?:bei|beim|nach|im falle)(?: einem| eines)? (?:server|host|knoten)-?ausfall(?:s|es)?|"
        r"(?:in the event of|after|during|despite) an? (?:server|host|node) (?:failure|outage)",
    ),
    ("failures", _SERVER_FAILURE),
    ("spare ~spare", r"n ?\+ ?\d(?:[- ]redundan(?:z|cy))?"),
    ("per processor", r"(?:je|pro|per|each|jede[r]?) (?:prozessor|cpu|processor|socket|sockel)"),
    (
        "@each",
        r"(?:(?:für |in |an |for |in )?(?:jede[rnms]?|each|every)|je|pro|per) "
        r"(?:angebotene[rn]? |offered |proposed |of the |der )?" + _SERVER,
    ),
    ("| @apiece", r"(?:mit|zu) je(?:weils)?|each (?:with|having|of)"),
    ("@apiece", r"je(?:weils)?|à|each"),
    ("@total", r"insgesamt|gesamt|gesamte[rnsm]?|in summe|zusammen|in total|total|overall|altogether|together"),
    ("@all", r"(?:aller?|all|of all) (?:angebotenen |the )?" + _SERVER),
    ("@total", r"(?:über alle|across all) (?:angebotenen )?" + _SERVER),
    (
        "@total",
        r"(?:hci|hyper-?converged|hyperkonvergente[rns]?|virtuali[sz]ation|virtualisierungs)[- ]?"
        r"(?:clusters?|solution|lösung|platt?form|umgebung|environment)(?![- ]?(?:knoten|node))|"
        r"gesamtsystems?|gesamtlösung|lösung|plattform|virtualisierungsplattform|clusters?|umgebung|solution|"
        r"platform|environment",
    ),
    ("@guests ~available", r"(?:für|for) (?:die |alle |the |all )?" + _GUESTS),
    # Comparisons.
    ("+daily", r"(?:mindestens |at least )(?:ein ?mal )?(?:täglich|once a day|daily)"),
    (
        "=at least",
        r"mindestens|mind\.?|min\.|wenigstens|nicht weniger als|at least|(?:no|not|not be) (?:less|fewer|lower) than|"
        r"(?:a )?minimum(?: of| von)?|minimal|min(?= \d)|ab(?= \d)|≥|>=",
    ),
    (
        "<at least",
        r"(?:oder|or|und|and) (?:mehr|höher|neuer|besser|grösser|schneller|more|higher|newer|later|better|"
        r"greater|faster|above|larger|longer|länger)",
    ),
    (
        "+peak",
        r"maximale[rnsm]?|maximum (?=power|heat)|max\. (?=leistung|strom|abw|power)|peak|unter volllast|"
        r"at full load",
    ),
    (
        "=at most",
        r"höchstens|maximal|max\.?|nicht mehr als|nicht (?:länger|höher) als|at most|(?:no|not|not be) (?:more|"
        r"longer|higher|taller) "
        r"than|(?:a )?maximum(?: of)?|≤|<=|innerhalb(?: von)?|binnen|within|(?:must |may |darf |shall )?not exceed|"
        r"in(?= \d+ ?(?:s|min|h|std|stunde|minute|hour|second|sekunde))",
    ),
    ("<at most", r"nicht (?:zu )?überschreiten|(?:oder|or) (?:weniger|less|fewer)"),
    ("<at least", r"nicht (?:zu )?unterschreiten"),
    ("=more", r"mehr als|more than|>"),
    ("=less", r"weniger als|unter(?= \d)|less than|fewer than|(?:under|below)(?= \d)|<"),
    ("=exactly", r"genau|exakt|exactly"),
    (
        "ask",
        r"anzahl|quantity|count|no\. of|wie ?viele?|wie (?:hoch|gross|lange)|how (?:many|much|long|high)|"
        r"welche[rsn]?|which|what|(?:total )?number of|angabe|"
        r"(?:zeit|dauer) (?:für|der)|in (?:watt|w|kw|btu/h|tib|tb|gib|gb|minuten|minutes|he)",
    ),
    # Whole phrases, so that a negation inside them is not parsed separately.
    (
        "!no loss",
        r"(?:ohne|kein(?:en|erlei)?|without|no|zero)(?: any)? (?:datenverlust|verlust von daten|"
        r"data loss|loss of data)",
    ),
    (
        "!no loss",
        r"(?:darf|dürfen|must|may) (?:nicht|not) (?:zu|lead to|cause|result in) (?:any )?"
        r"(?:datenverlust|data loss|loss of data)(?: führen)?",
    ),
    ("", r"zusätzlich (?=auf band)"),
    ("live migration +live", r"live[- ]?migration|live[- ](?:migriert|migrieren|migrated?)"),
    (
        "+live",
        r"im laufenden betrieb(?: (?:und )?ohne (?:unterbrechung|ausfallzeit|downtime))?|während des betriebs|"
        r"unterbrechungsfrei(?:e[rns]?)?|ohne (?:betriebs)?unterbrechung|ohne (?:ausfallzeit|downtime)|"
        r"while (?:they are )?"
        r"running|without (?:any )?(?:interruption|downtime)|live|(?:running|laufende[rn]?)(?= " + _GUESTS + ")",
    ),
    (
        "survive",
        r"(?:darf|dürfen|must|may) (?:nicht|not) (?:zum|zu einem|lead to|cause) (?:dauerhaften |a |the |"
        r"permanent )*"
        r"(?:ausfall|loss|outage|failure) (?:von|der|of) (?:the )?" + _GUESTS + r"(?: führen)?",
    ),
    (
        "survive",
        r"überstanden|überstehen|verkraften|verkraftet|tolerieren|toleriert|abgefangen|kompensiert|"
        r"survive[ds]?|tolerate[ds]?|withstands?|übersteht",
    ),
    (
        "out of reach",
        r"(?:(?:vor|gegen|against|from) )(?:der |dem |die |das )?(?:löschung|löschen|deletion|"
        r"deleting) (?:durch|by) "
        r"(?:schadsoftware|ransomware|malware|angreifer|eindringlinge|intruders|attackers)"
        r"(?: (?:geschützt|protected|zu schützen))?(?: sein)?(?: ?\(?(?:unveränderbar oder offline|"
        r"immutable or offline)\)?)?",
    ),
    ("guarded", r"schutz|geschützt|zu schützen|protected|protection"),
    ("copy", r"kopien?|copy|copies"),
    (
        "elsewhere",
        r"an einem (?:anderen|zweiten) (?:standort|ort)|ausser haus|(?:at|in) (?:another|a second|"
        r"a different) "
        r"(?:site|location|place|building)|off-?site|in einem anderen (?:gebäude|rechenzentrum)|"
        r"ausserhalb des (?:gebäudes|hauses)",
    ),
    (
        "drive failure",
        r"(?:ausfall|failure|loss) (?:eines|einer|of a|of any|of one) (?:beliebigen |einzelnen |single )?"
        r"(?:laufwerke?s|datenträgers|festplatte|ssd|drive|disk)",
    ),
    (
        "site",
        r"(?:after (?:the )?|nach (?:dem |einem )?)?"
        r"(?:ausfall|verlust|failure|loss) (?:eines|des|of a|of one) (?:kompletten |ganzen |gesamten |whole |"
        r"complete )?"
        r"(?:standorts?|rechenzentrums?|brandabschnitts?|site|data cent(?:re|er))",
    ),
    (
        "+automatic",
        r"auf (?:einem |den )?(?:anderen|übrigen|verbleibenden) "
        + _SERVER
        + r"|on (?:another|the remaining|the other|other) "
        + _SERVER,
    ),
    ("to another", r"(?:zwischen|between) (?:den |the )?" + _SERVER),
    ("to another", r"(?:auf|to) (?:einen |einem |den )?(?:anderen|another|andere) " + _SERVER),
    # Subjects and kinds.
    (
        "restore one",
        r"(?:rücksicherung|wiederherstellung|restore|restoration) (?:einer|einer einzelnen|eines|of a|"
        r"of a single|of any|of one) "
        r"(?:beliebigen )?" + _GUESTS,
    ),
    ("restore one", r"(?:rücksicherung|wiederherstellung) des grössten gastes|restore of the largest guest"),
    (
        "restore all",
        r"(?:rücksicherung|wiederherstellung|restore|restoration) (?:aller|sämtlicher|"
        r"of all) " + _GUESTS,
    ),
    ("restore", r"rücksicherung|wiederherstellung|wiederhergestellt|restored?|restoration"),
    ("immutable", r"unveränder(?:bar|lich)|immutable|worm"),
    (
        "cores",
        r"(?:(?:physische[nr]?|physikalische[nr]?|physical|echte[nr]?) )?(?:prozessor|cpu-|rechen)?kernen?|"
        r"(?:physical )?(?:cpu |processor )?cores",
    ),
    ("threads", r"threads|logische[nr]? (?:prozessoren|kerne[n]?)|logical (?:processors|cpus|cores)"),
    ("processors", r"prozessor(?:en)?|cpus?|(?:cpu-|prozessor)?sockeln?|processors?|sockets?"),
    ("memory +ecc", r"ecc[- ](?:arbeitsspeicher|hauptspeicher|ram|memory)"),
    ("memory @total", r"gesamtarbeitsspeicher"),
    ("memory", r"arbeitsspeichers?|hauptspeichers?|ram|(?:main )?memory"),
    ("+ecc", r"ecc|fehlerkorrektur|error correction"),
    ("backup space", r"(?:backup|sicherungs)-?(?:speicher(?:platz)?|kapazität)|backup (?:capacity|storage)"),
    ("capacity +usable", r"(?:netto|nutz)-?(?:speicher)?(?:kapazität|platz)|nettospeicher"),
    ("raw", r"(?:brutto|roh)-?(?:speicher)?(?:kapazität|platz)|raw (?:capacity|storage)"),
    ("capacity +usable", r"nutzbare[rnsm]? speichers?"),
    (
        "capacity",
        r"speicherplatz(?:es)?|speicherkapazität|kapazität|speichervolumen|storage capacity|"
        r"storage space|capacity|storage|disk space|(?<=usable )space",
    ),
    ("+usable", rf"(?:{_USABLE})(?= (?:capacity|storage|space|disk|backup|kapazität|speicher|sicherungs))"),
    ("+usable ~available", _USABLE),
    ("drives +nvme", r"nvme[- ](?:ssds?|laufwerken?|drives|speicher)"),
    ("drives +ssd", r"ssds?(?:[- ](?:laufwerken?|speicher|drives?|disks?))?"),
    ("drives +flash", r"all-flash|flash-?(?:speicher|laufwerken?|storage)"),
    ("drives +nvme", r"nvme"),
    ("+flash", r"flash"),
    ("drives", r"(?:daten)?laufwerk(?:en?)?|datenträgern?|drives?|disks?"),
    ("+local", r"lokale[rnsm]?|interne[rnsm]?|local|internal|(?:in|im|in den|in the) " + _SERVER),
    (
        "ports +ethernet",
        r"(?:netzwerk|ethernet|lan)-?(?:anschlüssen?|ports?|schnittstellen?)|(?:network|"
        r"ethernet) (?:ports?|interfaces?|connectivity)|netzwerk(?:anbindung)?|network",
    ),
    ("ports +fc", r"(?:fibre[- ]channel|fc)[- ](?:anschlüssen?|ports?)"),
    ("ports", r"anschlüssen?|ports?|schnittstellen|interfaces|uplinks"),
    ("+ethernet", r"ethernet"),
    ("+fc", r"fibre[- ]channel|fc"),
    ("+iscsi", r"iscsi"),
    ("+rj45", r"rj-?45"),
    ("+sfp28", r"sfp28"),
    ("+qsfp28", r"qsfp28"),
    ("+sfp+", r"sfp\+"),
    (
        "reuse",
        r"(?:ist |wird |sind )?weiter(?:hin)? (?:zu )?(?:verwenden|nutzen|verwendet|genutzt)|weiterverwendet|"
        r"weiterzuverwenden|weiter(?:nutzung|verwendung)|weitergenutzt|weiterzunutzen|re-?used|(?:continue to be|"
        r"still be) used",
    ),
    ("existing", r"vorhandene[rnsm]?|bestehende[rnsm]?|existing"),
    ("san", r"sans?(?:-speicher)?|speichersysteme?s?|storage system"),
    ("paths", r"pfaden?|paths"),
    ("+separate", r"getrennten?|separate"),
    ("+identical", r"(?:baugleich|identisch)(?:e[rnsm]?)?|identical(?:ly)?"),
    (
        "power",
        r"(?:gesamt)?leistungsaufnahme|stromaufnahme|stromverbrauch|leistungsbedarf|power (?:consumption|"
        r"draw|input)",
    ),
    (
        "+typical",
        r"typische[rnsm]?|durchschnittliche[rnsm]?|mittlere[rnsm]?|im mittel|im durchschnitt|typical|"
        r"average|on average",
    ),
    ("heat", r"abwärme|wärmeabgabe|wärmelast|heat (?:output|dissipation|load)"),
    ("height", r"bauhöhe|höhe|height"),
    ("overall", r"platzbedarf|rack space|belegt|belegen|occupy|occupies"),
    ("", r"im rack|in the rack"),
    ("quorum", r"quorums?"),
    ("window", r"sicherungsfenster|backup-fenster|backup window"),
    ("backup servers", r"sicherungsservern?|backup-? ?servers?|backup-servern"),
    ("backup +encrypted", r"verschlüsselte (?:sicherung(?:en)?|datensicherung|backups?)|encrypted backups?"),
    ("backup", r"datensicherung(?:en)?|sicherung(?:en)?|backups?|gesichert|backed up"),
    ("+encrypted", r"verschlüsselt|verschlüsselung|encrypted|encryption"),
    ("+daily", r"täglich(?:e[rns]?)?|daily|every day|nightly|jede nacht"),
    ("+monthly", r"monatlich(?:e[rns]?)?|monthly"),
    ("kept +monthly", r"monatssicherungen|monthly backups"),
    (
        "kept",
        r"aufbewahrt|aufzubewahren|aufbewahrung(?:sdauer|szeit|sfrist)?|vorgehalten|vorzuhalten|"
        r"retention(?: period)?|"
        r"retained|kept",
    ),
    ("oldest", r"älteste[rn]?|oldest"),
    ("tape", r"magnetb(?:and|änder)|bands?|bandlaufwerk|bandsicherung|bandbibliothek|tapes?(?: drive| library)?"),
    ("restart", r"neu ?starten|neu gestartet|neustart|restart(?:ed|s)?"),
    ("back", r"rto|wiederanlauf(?:zeit)?|recovery time(?: objective)?"),
    ("running again", r"wieder (?:verfügbar|in betrieb)|(?:running|available) again"),
    ("starts", r"starten|startet|starts?"),
    ("again", r"neu|wieder|again"),
    ("!ha", r"hochverfügbar(?:keit|e[rns]?)?|high[- ]availability|ha|highly available"),
    ("+automatic", r"automatisch(?:e[rns]?)?|selbsttätig|automatic(?:ally)?"),
    ("moved", r"verschoben|verschieben|verschiebbar|moved"),
    ("migrated", r"migriert|migrieren|migration|migrated"),
    ("loss", r"rpo|datenverlust|data loss|recovery point(?: objective)?"),
    ("subscription", r"(?:(?:software|proxmox)[- ])?(?:subscriptions?|(?:hersteller)?subskription(?:en)?)"),
    ("support", r"(?:hersteller|hardware)?-?support"),
    ("", r"(?:für|for) (?:alle|all|every) (?:geräte|devices?)"),
    ("guests", _GUESTS),
    ("servers", _SERVER),
    # Qualifiers.
    (
        "~available",
        r"(?:für|for) (?:die |the )?(?:virtualisierung|virtuali[sz]ation)|available|verfügbar|"
        r"zur verfügung(?: (?:zu )?stehen)?|nutzen|genutzt|used",
    ),
    ("~remaining", r"verbleibende[rnsm]?|bleibt|bleiben|noch|remains?|remaining"),
    ("~apiece", r"per|every"),
    # Filler words.
    ("", r"teil des angebots|part of the offer"),
    (
        "",
        r"die|der|das|des|dem|den|ein|eine[rnsm]?|es|aller?|allen|sämtliche[rn]?|diese[rn]?|sie|ist|sind|wird|"
        r"werden|muss|"
        r"müssen|kann|"
        r"können|haben|hat|verfügt über|verfügen über|besitzt|besitzen|bietet|bieten|beträgt|betragen|darf|dürfen|"
        r"verfügen|auszustatten|ausgestattet|dauern|dauert|erfolgen|unterstützen|unterstützt|ermöglichen|möglich|"
        r"laufzeit|anbindung|umfasst|umfassen|besteht aus|"
        r"enthält|enthalten|zu|von|für|im|in|an|auf|über|bei|anzubieten|angeboten(?:e[rnsm]?)?|"
        r"bereitzustellen|"
        r"bereitgestellt|vorzusehen|vorgesehen|abzulegen|abgelegt|anzuschliessen|angeschlossen|anzubinden|angebunden|"
        r"erhalten|sein|stehen|steht|einzusetzen|ausschliesslich|"
        r"erfolgt|"
        r"betrieb|"
        r"erforderlich|gefordert|benötigt|systems?",
    ),
    (
        "",
        r"the|an?|of|is|are|be|must|shall|has|have|had|to|for|on|by|all|its|provides?|offers?|offered|"
        r"provided|"
        r"consists? of|comprises?|includes?|included|required|needed|connected|takes?|taken|"
        r"supported|supports|stored|only|"
        r"it|they|able",
    ),
    *FILLER_WORDS,
    ("|", r"und|sowie|mit|and|as well as|with|wobei|davon"),
)

LEXICON = re.compile("|".join(f"(?P<t{index}>{pattern})(?!\\w)" for index, (_, pattern) in enumerate(WORD_PATTERNS)))

_SIZE_UNITS = r"[kmgtp]i?b|[kmgtp]ib?yte|gigabytes?|terabytes?"
UNIT_PATTERNS: Mapping[str, str] = {
    "speed": r"gbit/s|gbitps|gbits?|gbps|gbe|ge|gigabit(?:/s| ethernet)?|g(?=[ -](?:ethernet|ports?|anschl|q?sfp))",
    "bytes": _SIZE_UNITS,
    "gigahertz": r"ghz",
    "watts": r"kw|kilowatts?|w|watts?",
    "btu": r"btu/h",
    "units": r"he|höheneinheiten|rack units?|ru|u",
    "seconds": r"sekunden?|seconds?|s|minuten?|minutes?|min\.?|stunden?|std\.?|hours?|h|tag(?:en?)?|days?|wochen?|"
    r"weeks?",
    "months": r"monat(?:en?)?|months?|jahr(?:en?)?|years?",
}
"""Unit patterns by the quantity they measure."""
