"""Words for the parts of a server, the features of Proxmox VE and their supply, in the form of :mod:`.vocabulary`.

Parts and features are tried first, because many are phrases that begin with a more general word.
"""

from __future__ import annotations

_DRIVES = r"(?:laufwerk(?:en?)?|datenträgern?|medien|medium|ssds?|drives?|disks?|devices?)"
"""Such as “ssds” or “laufwerke”."""
_INCHES = r"19[- ]?(?:zoll|inch|\"|”|″)[- ]?"
"""Such as “19-inch” or “19 zoll”."""
_LOGIN = r"(?:authentifizierung|authentisierung|anmeldung|authentication|login)"
"""Such as “authentication” or “anmeldung”."""

HARDWARE_WORDS: tuple[tuple[str, str], ...] = (
    (
        "processors +x86",
        # “x86-64 instruction set”
        r"x86(?:[-_ ]64)?(?:[- ](?:befehlssatz|architektur|architecture|instruction set))?|amd64",
    ),
    ("processors +epyc", r"(?:amd )?epyc"),
    ("processors +xeon", r"(?:intel )?xeon"),
    ("+amd", r"amd"),
    ("+intel", r"intel"),
    (
        "clock",
        # “base clock speed”
        r"(?:prozessor|basis|grund)?takt(?:frequenz|rate|ung)?|basisfrequenz|"
        r"(?:base )?clock(?: speed| rate| frequency)?|base frequency|getaktet",
    ),
    (
        "channels +single",
        # “one dimm per memory channel”
        r"jeder speicherkanal ist mit (?:genau )?einem (?:modul|dimm)|"
        r"(?:exactly )?one (?:module|dimm) (?:per|in each|in every) (?:memory )?channel",
    ),
    (
        "channels",
        # “all memory channels” in “all memory channels are populated”
        r"alle speicherkanäle(?= .*(?:bestück|beleg))|all memory channels(?= .*populated)",
    ),
    ("memory +ddr5", r"ddr5"),
    ("memory +ddr4", r"ddr4"),
    ("memory +rdimm", r"rdimm"),
    ("+rdimm", r"registered|reg\."),
    (
        "uncompressed",
        # “without deduplication and compression”
        r"(?:ohne|without|before|vor) (?:(?:dedupli\w+|kompr\w+|compression)(?: (?:und|oder|and|or) )?)+",
    ),
    ("boot", rf"(?:boot|system|os|betriebssystem)[- ]?{_DRIVES}"),  # “boot drives”
    (
        "boot",
        # “for the operating system”
        r"(?:für|for) (?:das |den |the )?(?:betriebssystem|hypervisor|operating system|os|boot(?:ing)?)",
    ),
    ("boot +m.2", r"m\.2"),
    ("", r"(?:dedicated|dedizierte[n]?)(?= (?:boot|os|system))"),  # “dedicated” in “dedicated boot drives”
    ("+mirrored", r"gespiegelt(?:e[rn]?)?|mirrored|raid[- ]?1"),  # “raid 1”
    ("drives +sata", r"sata"),
    (
        "",
        # “type” in “memory type”
        r"(?<=memory )type|(?<=drive )type|(?<=processor )type|(?<=cpu )type|(?<=memory )size",
    ),
    ("+protected", r"schutz bei stromausfall|power[- ]loss[- ]protection|plp"),
    (
        "form +rack",
        # “19-inch rack server”
        rf"(?:{_INCHES})?rack[- ]?(?:server[ns]?|gehäuse|chassis|mount(?:able|ed)?)(?! (?:kit|rail))|"
        rf"{_INCHES}server[ns]?|"
        rf"(?:für|for) (?:den |die )?(?:rack-?einbau|(?:einbau|montage|installation|mounting) (?:in|im) "
        rf"(?:ein |einem |an? )?(?:{_INCHES})?(?:rack|schrank))",
    ),
    # On its own, a rack is the cabinet.
    (
        "+rack",
        # “19-inch rack”
        rf"{_INCHES}(?:rack)?|(?<!im )(?<!in the )rack(?![- ](?:space|rails?|schienen|mounting))",
    ),
    ("form +tower", r"tower(?:[- ]?(?:servers?|gehäuse))?"),
    ("form", r"bauform|formfaktor|form factor|gehäuse|chassis"),
    (
        "rails",
        # “rail kit”
        r"(?:rack|einbau|montage)-?schienen|(?:rack |mounting )rails|rail kits?|rack mounting kits?",
    ),
    ("cords", r"(?:netz|strom)kabeln?|power (?:cords|cables)"),  # “power cords”
    (
        "warranty",
        # “hardware warranty period”
        r"(?:hardware-?|hersteller-?)?(?:garantie|gewährleistung)(?:s?(?:zeit|dauer|frist))?|"
        r"(?:hardware )?warranty(?: period)?",
    ),
    ("+on site", r"vor[- ]ort(?:[- ]service)?|on[- ]?site(?: service)?"),  # “on-site service”
    (
        "+next day",
        # “next business day response”
        r"(?:reaktion(?:szeit)? )?(?:am )?nächste[nr] (?:arbeits|werk)tag|next[- ]business[- ]day(?: response)?|nbd",
    ),
    (
        "equipment",
        # “all components”
        r"(?:gesamte |all )?hardware(?![- ]?support)|(?:alle|all) (?:komponenten|components)|equipment",
    ),
    *((f"+{level}", level) for level in ("basic", "standard", "premium")),
)

SOFTWARE_WORDS: tuple[tuple[str, str], ...] = (
    (
        "proxmox",
        # “proxmox virtual environment”
        r"proxmox (?:ve|virtual environment)(?![- ]subs)|proxmox(?![- ](?:subs|ve|backup))",
    ),
    ("subscription", r"proxmox ve[- ]subs[ck]ription(?:en|s)?"),
    (
        "kvm",
        # “kvm-based”
        r"(?:(?<=based on )|(?<=basis von )|(?<=hypervisor: ))kvm|kvm(?:[- ](?:based|basiert\w*|hypervisor))",
    ),
    (
        "bare metal",
        # “bare-metal” in “bare-metal hypervisor”
        r"bare[- ]metal(?=[- ]hypervisor)|type?[- ]1(?=[- ]hypervisor)",
    ),
    (
        "hypervisor",
        # “virtualisation software”
        r"hypervisors?(?![- ]?(?:server|host|node|knoten))|virtuali(?:sierungs|[sz]ation )software",
    ),
    (
        "web interface",
        # “central web interface”
        r"(?:zentralen? |central )?(?:web-?(?:oberfläche|interface|gui)|(?:web|browser)-?basierten? "
        r"(?:oberfläche|verwaltung)|(?:web|browser)(?:[- ]based)? (?:management )?(?:interface|gui|ui|management))",
    ),
    ("administration", r"verwaltung|verwaltet|administration|managed|anbindung an|integration|integrates?"),
    ("api", r"rest(?:ful)?[- ](?:api|schnittstelle)|api"),  # “restful api”
    ("command line", r"kommandozeile|command[- ]line(?: interface)?|cli"),  # “command-line interface”
    (
        "directory",
        # “active directory login”
        rf"(?:(?:microsoft )?active[- ]directory|ldap)(?:[- ]{_LOGIN})?|openid connect",
    ),
    ("two factors", rf"(?:zwei|2|two|multi|mehr)[- ]?fa[ck]tor[- ]{_LOGIN}|2fa|mfa"),  # “two-factor authentication”
    (
        "roles",
        # “role-based access control”
        r"rollenbasierte[rns]? (?:zugriffs(?:kontrolle|steuerung)|rechte(?:verwaltung|vergabe)|berechtigungen)|"
        r"rollen- und rechte(?:verwaltung|konzept)|rollenkonzept|"
        r"role[- ]based (?:access(?: control)?|permissions)|rbac",
    ),
    ("vlans", r"vlans?(?:[- ]tagging)?|(?:ieee )?802\.1q"),  # “vlan tagging”
    ("containers", r"(?:lxc|linux)[- ]container[ns]?|lxc"),
    ("templates", r"vm[- ](?:vorlagen|templates)"),
    (
        "io limits",
        # “iops limit per vm”
        r"i/o of (?:a single|individual|each) vms? can be limited|"
        r"(?:iops|i/o)[- ](?:limits?|begrenzung) (?:per|je|pro) vm",
    ),
    ("snapshots", r"snapshots?|momentaufnahmen"),
    ("clones", r"clones|cloning|cloned|klonen?|geklont"),
    ("thin provisioning", r"thin[- ]provisioning"),
    ("storage type +ceph", r"ceph(?:[- ](?:speicher|storage))?"),
    ("storage type +zfs", r"zfs"),
    ("storage type +distributed", r"verteilte[rn]? speicher|distributed storage"),
    ("replicas", r"replikaten?|replicas|replikationsfaktor|replication factor"),
    ("data", r"daten|data(?! (?:loss|cent))"),
    ("store", r"speichers?(?!-)|speichertyp|speicherart|datenspeicher"),  # “speichertyp”
    ("system", r"betriebssystem|operating system"),
    (
        "",
        # “der bieter liefert”
        r"der (?:auftragnehmer|bieter|anbieter) (?:liefert|bietet|(?:muss|hat)(?= .*(?:liefern|anbieten|anzubieten)))",
    ),
    (
        "",
        # “the bidder shall supply”
        r"the (?:bidder|vendor|supplier|contractor|tenderer) (?:shall|must|should|will) "
        r"(?:supply|deliver|provide|offer)",
    ),
    (
        "",
        # “support for” in “support for vlans”
        r"support (?:for|of)(?= [a-z])(?! (?:all|every|at least|a minimum|one|two|three|four|five)\b)",
    ),
    ("", r"(?:(?<=must )|(?<=shall )|(?<=should )|(?<=to ))support"),  # “support” in “must support”
)


FILLER_WORDS: tuple[tuple[str, str], ...] = (
    (
        "",
        # “ausgestattete”
        r"(?<=das )angebot|nur|umfassen|"
        r"soll(?:en|te|ten)?|als|aus|nach|mittels|durch|zum|zur|bestehen|vorhanden|verlangt|geeignet|"
        r"liefer[nt]|geliefert|lieferung|lieferumfang|mitzuliefern|mitgeliefert|inklusive|inkl\.|stück|"
        r"(?:ausgestattet|ausgerüstet|bestückt|konfiguriert|installiert|verbaut|eingebaut|gefordert|benötigt)"
        r"(?:e[rnsm]?)?|ausstattung|auszurüsten|bestücken|konfigurieren|installieren|verbauen|einzubauen|"
        r"eingesetzt|einsetzen|einsatz|verwendet|verwenden|kommt|kommen|aufweisen|aufzuweisen|"
        r"bereitstellen|bereitstellung|gewährt|gewähren|ausgeführt|auszuführen|ausgelegt|auszulegen|basis|basierend|"
        r"basiert|basieren|unterstützung|möglichkeit|gespeichert|speichern|realisieren|realisiert|umzusetzen|"
        r"beinhaltet|beinhalten|erwartet|notwendig|zwingend|vorausgesetzt|erstellt|erstellen|erstellung|"
        r"gewährleisten|gewährleistet|sicherzustellen|lassen|sich|gilt",
    ),
    (
        "",
        # “delivered”
        r"should|will|can|as|from|via|through|using|uses?|based|supply|supplied|deliver(?:ed|y)?|equipped|fitted|"
        r"configured|installed|populated|proposed|quoted|comes?|covered|carry|carries|contains?|consisting|including|"
        r"having|possible|capable|suitable|there|ability|capability|featur(?:es?|ing)|requires?|needs?|mandatory|"
        r"expected|allows?|built|created?|creation|composed|made up|nos\.?",
    ),
)
