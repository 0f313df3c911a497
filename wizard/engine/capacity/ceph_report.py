"""Report of a Ceph cluster's capacity: the limiting factor and the calculations."""

from collections.abc import Mapping
from dataclasses import dataclass
from fractions import Fraction

from wizard.engine.calculation.ledger import build_calculation
from wizard.engine.capacity import crush
from wizard.engine.capacity.ceph_failure_bounds import CopyPlacement, SiteOsds, all_osds, bound_terms
from wizard.engine.capacity.ceph_usable import BALANCED_FORMULA, CephCapacityTerms
from wizard.model.results.layout import CephLayout
from wizard.model.values.calculation import Calculation, record_calculation
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text


@dataclass(frozen=True, slots=True)
class CephFigures:
    """Values for the capacity report of one cluster; sizes in bytes."""

    layout: CephLayout
    placement: CopyPlacement
    sites: tuple[SiteOsds, ...]
    """Remaining OSDs by site and host."""
    raw: int
    remaining: int
    ideal: int
    balanced: int
    is_homogeneous: bool
    """Whether nothing is lost and all hosts are equal."""
    terms: CephCapacityTerms

    @property
    def host_count(self) -> int:
        """Number of hosts that still have OSDs."""
        return sum(len(site) for site in self.sites)


def describe_limit(figures: CephFigures, rules: Rulebook) -> Text:
    """Describe the term that limits the usable capacity."""
    placement = figures.placement
    capacity_terms = figures.terms
    match capacity_terms.limiting_term(figures.balanced, rules):
        case "hosts":
            return Text(
                "too few hosts: a block needs {copies} at {sites:site|sites}, one per replica; {hosts:remains|remain}",
                copies=placement.copies,
                sites=placement.site_count,
                hosts=figures.host_count,
            )
        case "osd" if capacity_terms.after_osd_loss == capacity_terms.ideal:
            return Text(
                "the highest fill level at which Ceph still recovers; with one drive per host, losing the drive means "
                "losing the host, whose replicas are not rebuilt until it is repaired or replaced"
            )
        case "osd" if capacity_terms.after_host_loss is None:
            return Text(
                "when a drive fails, its data must fit on the other drives in the same host (at most {left:size}). A "
                "failed host’s replicas are not rebuilt until it is repaired or replaced",
                left=capacity_terms.after_osd_loss,
            )
        case "osd":
            return Text(
                "the loss of a drive, whose data must fit on the others (at most {left:size})",
                left=capacity_terms.after_osd_loss,
            )
        case "host" if capacity_terms.hosts_lost > 1:
            return Text(
                "the loss of {n:host|hosts}, whose data must fit on the others (at most {left:size})",
                n=capacity_terms.hosts_lost,
                left=capacity_terms.after_host_loss,
            )
        case "host":
            return Text(
                "the loss of a host, whose data must fit on the others (at most {left:size})",
                left=capacity_terms.after_host_loss,
            )
        case "balanced":
            return Text("the fullest OSD, which fills up at {balanced:size} of data", balanced=figures.balanced)
    return Text(
        "the nearfull warning, at {share:percent} of cluster capacity",
        share=rules("ceph.full.nearfull"),
    )


def build_calculations(figures: CephFigures, rules: Rulebook) -> tuple[Calculation, ...]:
    """Return the calculations of the raw, nominal, ideal, balanced, nearfull and usable bytes."""
    hosts = {"hosts": (_host_sizes(figures), "bytes")}
    raw = build_calculation("storage.raw", Text("Raw capacity"), "sum(hosts)", "bytes", hosts)
    ideal = _ideal_calculation(figures)
    balanced = _balanced_calculation(figures, raw, ideal, rules)
    nominal = build_calculation(
        "storage.nominal",
        Text("Raw capacity divided by the redundancy factor; not the usable capacity"),
        "raw*data//copies",
        "bytes",
        {"raw": raw.figure, "data": (figures.placement.data, "copies"), "copies": (figures.placement.copies, "copies")},
    )
    nearfull = build_calculation(
        "storage.nearfull",
        Text("Ceph warning level: the first OSD is nearly full"),
        "floor(nearfull*balanced)",
        "bytes",
        {"nearfull": (rules("ceph.full.nearfull"), "share"), "balanced": balanced.figure},
        rules=("ceph.full.nearfull",),
    )
    full = build_calculation(
        "storage.full",
        Text("Writes stop: the first OSD is full"),
        "floor(full*balanced)",
        "bytes",
        {"full": (rules("ceph.full.full"), "share"), "balanced": balanced.figure},
        rules=("ceph.full.full",),
    )
    usable = _usable_calculation(figures, ideal, balanced, rules)
    return raw, nominal, ideal, balanced, nearfull, full, usable


def _host_sizes(figures: CephFigures) -> list[int]:
    return [sum(host.osds) for host in figures.layout.hosts]


def _ideal_calculation(figures: CephFigures) -> Calculation:
    """Build the bound's calculation: per site, capacity without the j largest hosts over remaining copies."""
    placement = figures.placement
    inputs: dict[str, tuple[int | Fraction, str]] = {"data": (placement.data, "copies")}
    if not figures.ideal:
        inputs["hosts"] = (figures.host_count, "nodes")
        inputs["copies"] = (placement.copies, "copies")
        formula = "0"
    elif placement.site_count != len(figures.sites):
        inputs["ideal_of_sites"] = (Fraction(figures.ideal, placement.data), "bytes")
        formula = "floor(data*ideal_of_sites)"
    else:
        quotients = []
        for site_number, site in enumerate(figures.sites, 1):
            prefix = "" if placement.site_count == 1 else f"site_{site_number}_"
            terms = bound_terms([sum(host) for host in site], placement.per_site)
            for excluded, (rest, copies_left) in enumerate(terms):
                name = f"{prefix}without_{excluded}"
                inputs[name] = (rest, "bytes")
                inputs[f"copies_{excluded}"] = (copies_left, "copies")
                quotients.append(f"data*{name}//copies_{excluded}")
        formula = f"min({', '.join(quotients)})" if len(quotients) > 1 else quotients[0]
    return record_calculation(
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


def _balanced_calculation(figures: CephFigures, raw: Calculation, ideal: Calculation, rules: Rulebook) -> Calculation:
    title = Text("Capacity with CRUSH and the upmap balancer until the first OSD is full")
    placement = figures.placement
    if figures.is_homogeneous:
        osds = all_osds(figures.sites)
        groups = crush.placement_group_count(len(osds), placement.copies, rules)
        return record_calculation(
            "storage.balanced",
            title,
            BALANCED_FORMULA.text,
            {
                "ideal": ideal.figure,
                "groups": (groups, ""),
                "copies": (placement.copies, "copies"),
                "smallest": (min(osds), "bytes"),
                "deviation": (rules.whole("ceph.crush.deviation"), ""),
                "raw": (raw.figure if figures.remaining == figures.raw else figures.remaining, "bytes"),
            },
            figures.balanced,
            "bytes",
            ("ceph.crush.placement_groups", "ceph.crush.placement_groups_per_osd", "ceph.crush.deviation"),
        )
    # The capacity is predicted, not calculated by a formula, so the share is derived from it.
    reached_share = Fraction(figures.balanced * placement.copies, max(1, figures.remaining) * placement.data)
    return record_calculation(
        "storage.balanced",
        title,
        "floor(left*data/copies*share)",
        {
            "left": (Fraction(figures.remaining), "bytes"),
            "data": (placement.data, "copies"),
            "copies": (placement.copies, "copies"),
            "share": (reached_share, "share"),
        },
        figures.balanced,
        "bytes",
        ("ceph.crush.placement_groups", "ceph.crush.blom"),
    )


def _usable_calculation(
    figures: CephFigures, ideal: Calculation, balanced: Calculation, rules: Rulebook
) -> Calculation:
    amount = figures.terms.usable_amount(balanced.figure)
    inputs = dict(amount.given)
    for name, rule_id in amount.rules.items():
        inputs[name] = (rules(rule_id), rules[rule_id].unit)
    if figures.terms.uniformity != "unequal":
        inputs["ideal"] = (ideal.figure, "bytes")
    titles: Mapping[str, Text] = {
        "unequal": Text(
            "Usable capacity after recovery from the planned failure, allowing for uneven utilisation of unequal hosts"
        ),
        "mixed": Text("Usable capacity after recovery from the planned failure, counting every host as the smallest"),
        "equal": Text("Usable capacity after recovery from the planned failure"),
    }
    return build_calculation(
        "storage.usable",
        titles[figures.terms.uniformity],
        amount.formula,
        "bytes",
        {name: inputs[name] for name in amount.formula.names},
        tuple(amount.rules.values()),
    )
