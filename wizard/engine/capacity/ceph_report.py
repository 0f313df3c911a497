"""Report of a Ceph cluster's capacity: the limiting factor and the calculations."""

from collections.abc import Mapping
from dataclasses import dataclass
from fractions import Fraction

from wizard.engine.capacity import crush
from wizard.engine.capacity.bounds import Placement, Site, terms
from wizard.engine.capacity.ceph_terms import BALANCED, Terms
from wizard.engine.demand.ledger import calculated
from wizard.model.calculation import Calculation, recorded
from wizard.model.layout import CephLayout
from wizard.model.rulebook import Rulebook
from wizard.model.text import Text


@dataclass(frozen=True, slots=True)
class Figures:
    """Values for the capacity report of one cluster; sizes in bytes."""

    layout: CephLayout
    placement: Placement
    sites: tuple[Site, ...]
    """Remaining OSDs by site and host."""
    raw: int
    left: int
    ideal: int
    balanced: int
    equal: bool
    """Whether nothing is lost and all hosts are equal."""
    terms: Terms

    @property
    def hosts(self) -> int:
        """Number of hosts that still have OSDs."""
        return sum(len(site) for site in self.sites)


def limit(figures: Figures, rules: Rulebook) -> Text:
    """Describe the term that limits the usable capacity."""
    placement, counted = figures.placement, figures.terms
    match counted.limit(figures.balanced, rules):
        case "hosts":
            return Text(
                "too few hosts: a block needs {copies} at {sites:site|sites}, one per replica; {hosts:remains|remain}",
                copies=placement.copies,
                sites=placement.sites,
                hosts=figures.hosts,
            )
        case "osd" if counted.after_osd == counted.ideal:
            return Text(
                "the highest fill level at which Ceph still recovers; with one drive per host, losing the drive means "
                "losing the host, whose replicas are not rebuilt until it is repaired or replaced"
            )
        case "osd" if counted.after_host is None:
            return Text(
                "when a drive fails, its data must fit on the other drives in the same host (at most {left:size}). A "
                "failed host’s replicas are not rebuilt until it is repaired or replaced",
                left=counted.after_osd,
            )
        case "osd":
            return Text(
                "the loss of a drive, whose data must fit on the others (at most {left:size})", left=counted.after_osd
            )
        case "host" if counted.hosts_lost > 1:
            return Text(
                "the loss of {n:host|hosts}, whose data must fit on the others (at most {left:size})",
                n=counted.hosts_lost,
                left=counted.after_host,
            )
        case "host":
            return Text(
                "the loss of a host, whose data must fit on the others (at most {left:size})", left=counted.after_host
            )
        case "balanced":
            return Text("the fullest OSD, which fills up at {balanced:size} of data", balanced=figures.balanced)
    return Text(
        "the nearfull warning, at {share:percent} of cluster capacity",
        share=rules("ceph.full.nearfull"),
    )


def calculations(figures: Figures, rules: Rulebook) -> tuple[Calculation, ...]:
    """Return the calculations of the raw, nominal, ideal, balanced, nearfull and usable bytes."""
    hosts = {"hosts": (_host_sizes(figures), "bytes")}
    raw = calculated("storage.raw", Text("Raw capacity"), "sum(hosts)", "bytes", hosts)
    ideal = _ideal(figures)
    balanced = _balanced(figures, raw, ideal, rules)
    return (
        raw,
        calculated(
            "storage.nominal",
            Text("Raw capacity divided by the redundancy factor; not the usable capacity"),
            "raw*data//copies",
            "bytes",
            {
                "raw": raw.figure,
                "data": (figures.placement.data, "copies"),
                "copies": (figures.placement.copies, "copies"),
            },
        ),
        ideal,
        balanced,
        calculated(
            "storage.nearfull",
            Text("Ceph warning level: the first OSD is nearly full"),
            "floor(nearfull*balanced)",
            "bytes",
            {"nearfull": (rules("ceph.full.nearfull"), "share"), "balanced": balanced.figure},
            ("ceph.full.nearfull",),
        ),
        calculated(
            "storage.full",
            Text("Writes stop: the first OSD is full"),
            "floor(full*balanced)",
            "bytes",
            {"full": (rules("ceph.full.full"), "share"), "balanced": balanced.figure},
            ("ceph.full.full",),
        ),
        _usable(figures, ideal, balanced, rules),
    )


def _host_sizes(figures: Figures) -> list[int]:
    return [sum(host.osds) for host in figures.layout.hosts]


def _ideal(figures: Figures) -> Calculation:
    """Build the bound's calculation: per site, capacity without the j largest hosts over remaining copies."""
    placement = figures.placement
    inputs: dict[str, tuple[int | Fraction, str]] = {"data": (placement.data, "copies")}
    formula = "0"
    if figures.ideal and placement.sites == len(figures.sites):
        quotients = []
        for number, site in enumerate(figures.sites, 1):
            for taken, (rest, left) in enumerate(terms([sum(host) for host in site], placement.per_site)):
                name = f"without_{taken}" if placement.sites == 1 else f"site_{number}_without_{taken}"
                inputs |= {name: (rest, "bytes"), f"copies_{taken}": (left, "copies")}
                quotients.append(f"data*{name}//copies_{taken}")
        formula = f"min({', '.join(quotients)})" if len(quotients) > 1 else quotients[0]
    elif figures.ideal:
        inputs["ideal_of_sites"] = (Fraction(figures.ideal, placement.data), "bytes")
        formula = "floor(data*ideal_of_sites)"
    else:
        inputs |= {"hosts": (figures.hosts, "nodes"), "copies": (placement.copies, "copies")}
    return recorded(
        "storage.ideal",
        Text(
            "Theoretical maximum with each replica on a different host: capacity excluding the largest hosts, divided "
            "by the remaining replicas"
        ),
        formula,
        inputs,
        figures.ideal,
        "bytes",
    )


def _balanced(figures: Figures, raw: Calculation, ideal: Calculation, rules: Rulebook) -> Calculation:
    title = Text("Capacity with CRUSH and the upmap balancer until the first OSD is full")
    every = [osd for site in figures.sites for host in site for osd in host]
    if figures.equal:
        groups = crush.placement_groups(len(every), figures.placement.copies, rules)
        return recorded(
            "storage.balanced",
            title,
            BALANCED.text,
            {
                "ideal": ideal.figure,
                "groups": (groups, ""),
                "copies": (figures.placement.copies, "copies"),
                "smallest": (min(every), "bytes"),
                "deviation": (rules.whole("ceph.crush.deviation"), ""),
                "raw": (raw.figure if figures.left == figures.raw else figures.left, "bytes"),
            },
            figures.balanced,
            "bytes",
            ("ceph.crush.placement_groups", "ceph.crush.placement_groups_per_osd", "ceph.crush.deviation"),
        )
    return recorded(
        "storage.balanced",
        title,
        "floor(left*data/copies*share)",
        {
            "left": (Fraction(figures.left), "bytes"),
            "data": (figures.placement.data, "copies"),
            "copies": (figures.placement.copies, "copies"),
            "share": (
                Fraction(figures.balanced * figures.placement.copies, max(1, figures.left) * figures.placement.data),
                "share",
            ),
        },
        figures.balanced,
        "bytes",
        ("ceph.crush.placement_groups", "ceph.crush.blom"),
    )


def _usable(figures: Figures, ideal: Calculation, balanced: Calculation, rules: Rulebook) -> Calculation:
    amount = figures.terms.usable(balanced.figure)
    inputs = {**amount.given, **{name: (rules(id), rules[id].unit) for name, id in amount.rules.items()}}
    if figures.terms.counted != "unequal":
        inputs["ideal"] = (ideal.figure, "bytes")
    titles: Mapping[str, Text] = {
        "unequal": Text(
            "Usable capacity after recovery from the planned failure, allowing for uneven utilisation of unequal hosts"
        ),
        "mixed": Text("Usable capacity after recovery from the planned failure, counting every host as the smallest"),
        "equal": Text("Usable capacity after recovery from the planned failure"),
    }
    return calculated(
        "storage.usable",
        titles[figures.terms.counted],
        amount.formula,
        "bytes",
        {name: inputs[name] for name in amount.formula.names},
        tuple(amount.rules.values()),
    )
