"""Small deals whose hardware was sent, and what a seller reads of that hardware."""

from functools import cache

from tests.support.deals import Deal, deal_of
from tests.support.offers.sending import send
from wizard.model.inputs.answers import with_answers


@cache
def sent_project(guests, *features, surcharge=None, **answers):
    """Return a sent deal with equal VMs. ``surcharge`` is what keeping its hardware may cost more than a new design."""
    rules = {} if surcharge is None else {"kept.surcharge": surcharge}
    return send(deal_of(guests, *features, rules=rules, **answers).project)


def accepted(project):
    """Return the project whose only revision the customer has accepted."""
    (revision,) = project.revisions
    return project.model_copy(update={"revisions": (revision.model_copy(update={"outcome": "accepted"}),)})


def with_changed_vms(project, **sizes):
    """Return the deal in which the first group of VMs has another count or other sizes."""
    return Deal(with_answers(project, {f"workload.groups.0.{name}": size for name, size in sizes.items()}))


def states(deal, kind="servers"):
    """Return where the hardware of each cluster's servers or switches comes from, by the cluster's name."""
    parts = deal.assessment.part_states
    return {name.partition("@")[2]: state for name, state in parts.items() if name.startswith(kind)}


def nodes_of(deal, cluster=0):
    (nodes,) = deal.hardware.clusters[cluster].groups
    return nodes


def switch_models(deal, cluster=0):
    return [switch_set.model.id for switch_set in deal.hardware.clusters[cluster].switch_sets]


def with_switches(deal, model, cluster=None):
    return deal.apply(deal.editor(cluster).set("switch", model).project)
