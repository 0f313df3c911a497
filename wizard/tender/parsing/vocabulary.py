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
"""Such as “nodes”, “physical servers” or “virtualisierungshosts”."""
_SERVER_FAILURE = (
    r"(?:ausfalls?|verlusts?|failure|loss|outage) (?:eines|einer|von einem|von|zweier|of a|of an|of any|of) "
    r"?(?:one |two |three |\d |zwei |drei |beliebigen |einzelnen |single |any )*" + _SERVER
)
"""Such as “failure of any two nodes” or “ausfall eines servers”."""
_USABLE = r"nutzbare?[nrsm]?|netto|usable|net"
_GUESTS = (
    r"(?:virtuelle[nr]? (?:maschinen?|server[ns]?)|vms?|gästen?|gastsystemen?|virtual (?:machines?|servers?)|guests?)"
)
"""Such as “vms”, “virtual machines” or “virtuelle server”."""

WORD_PATTERNS: tuple[tuple[str, str], ...] = (
    *HARDWARE_WORDS,
    *SOFTWARE_WORDS,
    # Scopes.
    (
        "@failed",
        # “after the failure of one node”
        r"(?:auch )?(?:nach|beim?|trotz|im falle|after|following|despite|during|in case of|with)"
        r" (?:dem |einem |des |the |a )?" + _SERVER_FAILURE,
    ),
    (
        "@failed",
        # “in the event of a node failure”
        r"(?:bei|beim|nach|im falle)(?: einem| eines)? (?:server|host|knoten)-?ausfall(?:s|es)?|"
        r"(?:in the event of|after|during|despite) an? (?:server|host|node) (?:failure|outage)",
    ),
    ("failures", _SERVER_FAILURE),
    ("spare ~spare", r"n ?\+ ?\d(?:[- ]redundan(?:z|cy))?"),
    ("per processor", r"(?:je|pro|per|each|jede[r]?) (?:prozessor|cpu|processor|socket|sockel)"),  # “per socket”
    (
        "@each",
        # “for each offered server”
        r"(?:(?:für |in |an |for |in )?(?:jede[rnms]?|each|every)|je|pro|per) "
        r"(?:angebotene[rn]? |offered |proposed |of the |der )?" + _SERVER,
    ),
    ("| @apiece", r"(?:mit|zu) je(?:weils)?|each (?:with|having|of)"),  # “each with”
    ("@apiece", r"je(?:weils)?|à|each"),
    ("@total", r"insgesamt|gesamt|gesamte[rnsm]?|in summe|zusammen|in total|total|overall|altogether|together"),
    ("@all", r"(?:aller?|all|of all) (?:angebotenen |the )?" + _SERVER),  # “of all the nodes”
    ("@total", r"(?:über alle|across all) (?:angebotenen )?" + _SERVER),  # “across all nodes”
    (
        "@total",
        # “hyper-converged platform”
        r"(?:hci|hyper-?converged|hyperkonvergente[rns]?|virtuali[sz]ation|virtualisierungs)[- ]?"
        r"(?:clusters?|solution|lösung|platt?form|umgebung|environment)(?![- ]?(?:knoten|node))|"
        r"gesamtsystems?|gesamtlösung|lösung|plattform|virtualisierungsplattform|clusters?|umgebung|solution|"
        r"platform|environment",
    ),
    ("@guests ~available", r"(?:für|for) (?:die |alle |the |all )?" + _GUESTS),  # “for all vms”
    # Comparisons.
    ("+daily", r"(?:mindestens |at least )(?:ein ?mal )?(?:täglich|once a day|daily)"),  # “at least once a day”
    (
        "=at least",
        # “no fewer than”
        r"mindestens|mind\.?|min\.|wenigstens|nicht weniger als|at least|(?:no|not|not be) (?:less|fewer|lower) than|"
        r"(?:a )?minimum(?: of| von)?|minimal|min(?= \d)|ab(?= \d)|≥|>=",
    ),
    (
        "<at least",
        # “or better”
        r"(?:oder|or|und|and) (?:mehr|höher|neuer|besser|grösser|schneller|more|higher|newer|later|better|"
        r"greater|faster|above|larger|longer|länger)",
    ),
    (
        "+peak",
        # “at full load”
        r"maximale[rnsm]?|maximum (?=power|heat)|max\. (?=leistung|strom|abw|power)|peak|unter volllast|"
        r"at full load",
    ),
    (
        "=at most",
        # “must not exceed”
        r"höchstens|maximal|max\.?|nicht mehr als|nicht (?:länger|höher) als|at most|(?:no|not|not be) (?:more|"
        r"longer|higher|taller) "
        r"than|(?:a )?maximum(?: of)?|≤|<=|innerhalb(?: von)?|binnen|within|(?:must |may |darf |shall )?not exceed|"
        r"in(?= \d+ ?(?:s|min|h|std|stunde|minute|hour|second|sekunde))",
    ),
    ("<at most", r"nicht (?:zu )?überschreiten|(?:oder|or) (?:weniger|less|fewer)"),  # “or fewer”
    ("<at least", r"nicht (?:zu )?unterschreiten"),
    ("=more", r"mehr als|more than|>"),
    ("=less", r"weniger als|unter(?= \d)|less than|fewer than|(?:under|below)(?= \d)|<"),  # “under” in “under 5”
    ("=exactly", r"genau|exakt|exactly"),
    (
        "ask",
        # “how many”
        r"anzahl|quantity|count|no\. of|wie ?viele?|wie (?:hoch|gross|lange)|how (?:many|much|long|high)|"
        r"welche[rsn]?|which|what|(?:total )?number of|angabe|"
        r"(?:zeit|dauer) (?:für|der)|in (?:watt|w|kw|btu/h|tib|tb|gib|gb|minuten|minutes|he)",
    ),
    # Whole phrases, so that a negation inside them is not parsed separately.
    (
        "!no loss",
        # “without any data loss”
        r"(?:ohne|kein(?:en|erlei)?|without|no|zero)(?: any)? (?:datenverlust|verlust von daten|"
        r"data loss|loss of data)",
    ),
    (
        "!no loss",
        # “must not lead to data loss”
        r"(?:darf|dürfen|must|may) (?:nicht|not) (?:zu|lead to|cause|result in) (?:any )?"
        r"(?:datenverlust|data loss|loss of data)(?: führen)?",
    ),
    ("", r"zusätzlich (?=auf band)"),
    ("live migration +live", r"live[- ]?migration|live[- ](?:migriert|migrieren|migrated?)"),  # “live migration”
    (
        "+live",
        # “without any downtime”
        r"im laufenden betrieb(?: (?:und )?ohne (?:unterbrechung|ausfallzeit|downtime))?|während des betriebs|"
        r"unterbrechungsfrei(?:e[rns]?)?|ohne (?:betriebs)?unterbrechung|ohne (?:ausfallzeit|downtime)|"
        r"while (?:they are )?"
        r"running|without (?:any )?(?:interruption|downtime)|live|(?:running|laufende[rn]?)(?= " + _GUESTS + ")",
    ),
    (
        "survive",
        # “must not cause the outage of the vms”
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
        # “against deletion by ransomware”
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
        # “at a second site”
        r"an einem (?:anderen|zweiten) (?:standort|ort)|ausser haus|(?:at|in) (?:another|a second|"
        r"a different) "
        r"(?:site|location|place|building)|off-?site|in einem anderen (?:gebäude|rechenzentrum)|"
        r"ausserhalb des (?:gebäudes|hauses)",
    ),
    (
        "drive failure",
        # “failure of any single drive”
        r"(?:ausfall|failure|loss) (?:eines|einer|of a|of any|of one) (?:beliebigen |einzelnen |single )?"
        r"(?:laufwerke?s|datenträgers|festplatte|ssd|drive|disk)",
    ),
    (
        "site",
        # “after the loss of one data centre”
        r"(?:after (?:the )?|nach (?:dem |einem )?)?"
        r"(?:ausfall|verlust|failure|loss) (?:eines|des|of a|of one) (?:kompletten |ganzen |gesamten |whole |"
        r"complete )?"
        r"(?:standorts?|rechenzentrums?|brandabschnitts?|site|data cent(?:re|er))",
    ),
    (
        "+automatic",
        # “on the remaining nodes”
        r"auf (?:einem |den )?(?:anderen|übrigen|verbleibenden) "
        + _SERVER
        + r"|on (?:another|the remaining|the other|other) "
        + _SERVER,
    ),
    ("to another", r"(?:zwischen|between) (?:den |the )?" + _SERVER),  # “between the nodes”
    ("to another", r"(?:auf|to) (?:einen |einem |den )?(?:anderen|another|andere) " + _SERVER),  # “to another node”
    # Subjects and kinds.
    (
        "restore one",
        # “restore of a single vm”
        r"(?:rücksicherung|wiederherstellung|restore|restoration) (?:einer|einer einzelnen|eines|of a|"
        r"of a single|of any|of one) "
        r"(?:beliebigen )?" + _GUESTS,
    ),
    (
        "restore one",
        # “restore of the largest guest”
        r"(?:rücksicherung|wiederherstellung) des grössten gastes|restore of the largest guest",
    ),
    (
        "restore all",
        # “restore of all vms”
        r"(?:rücksicherung|wiederherstellung|restore|restoration) (?:aller|sämtlicher|"
        r"of all) " + _GUESTS,
    ),
    ("restore", r"rücksicherung|wiederherstellung|wiederhergestellt|restored?|restoration"),
    ("immutable", r"unveränder(?:bar|lich)|immutable|worm"),
    (
        "cores",
        # “physical cpu cores”
        r"(?:(?:physische[nr]?|physikalische[nr]?|physical|echte[nr]?) )?(?:prozessor|cpu-|rechen)?kernen?|"
        r"(?:physical )?(?:cpu |processor )?cores",
    ),
    (
        "threads",
        # “logical processors”
        r"threads|logische[nr]? (?:prozessoren|kerne[n]?)|logical (?:processors|cpus|cores)",
    ),
    ("processors", r"prozessor(?:en)?|cpus?|(?:cpu-|prozessor)?sockeln?|processors?|sockets?"),  # “sockets”
    ("memory +ecc", r"ecc[- ](?:arbeitsspeicher|hauptspeicher|ram|memory)"),  # “ecc memory”
    ("memory @total", r"gesamtarbeitsspeicher"),
    ("memory", r"arbeitsspeichers?|hauptspeichers?|ram|(?:main )?memory"),  # “main memory”
    ("+ecc", r"ecc|fehlerkorrektur|error correction"),
    (
        "backup space",
        # “backup capacity”
        r"(?:backup|sicherungs)-?(?:speicher(?:platz)?|kapazität)|backup (?:capacity|storage)",
    ),
    ("capacity +usable", r"(?:netto|nutz)-?(?:speicher)?(?:kapazität|platz)|nettospeicher"),  # “nettokapazität”
    ("raw", r"(?:brutto|roh)-?(?:speicher)?(?:kapazität|platz)|raw (?:capacity|storage)"),  # “raw capacity”
    ("capacity +usable", r"nutzbare[rnsm]? speichers?"),
    (
        "capacity",
        # “storage space”
        r"speicherplatz(?:es)?|speicherkapazität|kapazität|speichervolumen|storage capacity|"
        r"storage space|capacity|storage|disk space|(?<=usable )space",
    ),
    (
        "+usable",
        # “usable” in “usable capacity”
        rf"(?:{_USABLE})(?= (?:capacity|storage|space|disk|backup|kapazität|speicher|sicherungs))",
    ),
    ("+usable ~available", _USABLE),
    ("drives +nvme", r"nvme[- ](?:ssds?|laufwerken?|drives|speicher)"),  # “nvme ssds”
    ("drives +ssd", r"ssds?(?:[- ](?:laufwerken?|speicher|drives?|disks?))?"),  # “ssd drives”
    ("drives +flash", r"all-flash|flash-?(?:speicher|laufwerken?|storage)"),  # “all-flash”
    ("drives +nvme", r"nvme"),
    ("+flash", r"flash"),
    ("drives", r"(?:daten)?laufwerk(?:en?)?|datenträgern?|drives?|disks?"),  # “datenträger”
    ("+local", r"lokale[rnsm]?|interne[rnsm]?|local|internal|(?:in|im|in den|in the) " + _SERVER),  # “in the server”
    (
        "ports +ethernet",
        # “network interfaces”
        r"(?:netzwerk|ethernet|lan)-?(?:anschlüssen?|ports?|schnittstellen?)|(?:network|"
        r"ethernet) (?:ports?|interfaces?|connectivity)|netzwerk(?:anbindung)?|network",
    ),
    ("ports +fc", r"(?:fibre[- ]channel|fc)[- ](?:anschlüssen?|ports?)"),  # “fibre channel ports”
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
        # “continue to be used”
        r"(?:ist |wird |sind )?weiter(?:hin)? (?:zu )?(?:verwenden|nutzen|verwendet|genutzt)|weiterverwendet|"
        r"weiterzuverwenden|weiter(?:nutzung|verwendung)|weitergenutzt|weiterzunutzen|re-?used|(?:continue to be|"
        r"still be) used",
    ),
    ("existing", r"vorhandene[rnsm]?|bestehende[rnsm]?|existing"),
    ("san", r"sans?(?:-speicher)?|speichersysteme?s?|storage system"),  # “speichersystem”
    ("paths", r"pfaden?|paths"),
    ("+separate", r"getrennten?|separate"),
    ("+identical", r"(?:baugleich|identisch)(?:e[rnsm]?)?|identical(?:ly)?"),  # “baugleiche”
    (
        "power",
        # “power consumption”
        r"(?:gesamt)?leistungsaufnahme|stromaufnahme|stromverbrauch|leistungsbedarf|power (?:consumption|"
        r"draw|input)",
    ),
    (
        "+typical",
        r"typische[rnsm]?|durchschnittliche[rnsm]?|mittlere[rnsm]?|im mittel|im durchschnitt|typical|"
        r"average|on average",
    ),
    ("heat", r"abwärme|wärmeabgabe|wärmelast|heat (?:output|dissipation|load)"),  # “heat output”
    ("height", r"bauhöhe|höhe|height"),
    ("overall", r"platzbedarf|rack space|belegt|belegen|occupy|occupies"),
    ("", r"im rack|in the rack"),
    ("quorum", r"quorums?"),
    ("window", r"sicherungsfenster|backup-fenster|backup window"),
    ("backup servers", r"sicherungsservern?|backup-? ?servers?|backup-servern"),
    (
        "backup +encrypted",
        # “encrypted backups”
        r"verschlüsselte (?:sicherung(?:en)?|datensicherung|backups?)|encrypted backups?",
    ),
    ("backup", r"datensicherung(?:en)?|sicherung(?:en)?|backups?|gesichert|backed up"),  # “backed up”
    ("+encrypted", r"verschlüsselt|verschlüsselung|encrypted|encryption"),
    ("+daily", r"täglich(?:e[rns]?)?|daily|every day|nightly|jede nacht"),  # “every day”
    ("+monthly", r"monatlich(?:e[rns]?)?|monthly"),
    ("kept +monthly", r"monatssicherungen|monthly backups"),
    (
        "kept",
        # “retention period”
        r"aufbewahrt|aufzubewahren|aufbewahrung(?:sdauer|szeit|sfrist)?|vorgehalten|vorzuhalten|"
        r"retention(?: period)?|"
        r"retained|kept",
    ),
    ("oldest", r"älteste[rn]?|oldest"),
    (
        "tape",
        # “tape library”
        r"magnetb(?:and|änder)|bands?|bandlaufwerk|bandsicherung|bandbibliothek|tapes?(?: drive| library)?",
    ),
    ("restart", r"neu ?starten|neu gestartet|neustart|restart(?:ed|s)?"),  # “restarted”
    ("back", r"rto|wiederanlauf(?:zeit)?|recovery time(?: objective)?"),  # “recovery time objective”
    ("running again", r"wieder (?:verfügbar|in betrieb)|(?:running|available) again"),  # “running again”
    ("starts", r"starten|startet|starts?"),
    ("again", r"neu|wieder|again"),
    ("!ha", r"hochverfügbar(?:keit|e[rns]?)?|high[- ]availability|ha|highly available"),  # “high availability”
    ("+automatic", r"automatisch(?:e[rns]?)?|selbsttätig|automatic(?:ally)?"),  # “automatically”
    ("moved", r"verschoben|verschieben|verschiebbar|moved"),
    ("migrated", r"migriert|migrieren|migration|migrated"),
    ("loss", r"rpo|datenverlust|data loss|recovery point(?: objective)?"),  # “recovery point objective”
    (
        "subscription",
        # “proxmox subscription”
        r"(?:(?:software|proxmox)[- ])?(?:subscriptions?|(?:hersteller)?subskription(?:en)?)",
    ),
    ("support", r"(?:hersteller|hardware)?-?support"),
    ("", r"(?:für|for) (?:alle|all|every) (?:geräte|devices?)"),  # “for all devices”
    ("guests", _GUESTS),
    ("servers", _SERVER),
    # Qualifiers.
    (
        "~available",
        # “for virtualisation”
        r"(?:für|for) (?:die |the )?(?:virtualisierung|virtuali[sz]ation)|available|verfügbar|"
        r"zur verfügung(?: (?:zu )?stehen)?|nutzen|genutzt|used",
    ),
    ("~remaining", r"verbleibende[rnsm]?|bleibt|bleiben|noch|remains?|remaining"),
    ("~apiece", r"per|every"),
    # Filler words.
    ("", r"teil des angebots|part of the offer"),
    (
        "",
        # “verfügt über”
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
"""Such as “gb”, “tib” or “terabytes”."""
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
"""Unit patterns by the quantity they measure, such as “gbit/s”, “rack units”, “std.” or “jahre”."""
