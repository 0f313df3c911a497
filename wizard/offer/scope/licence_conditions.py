"""The conditions under which today's Microsoft licences move to the offered servers."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from wizard.model.inputs.licence_moves import licensed_today, open_licence_questions
from wizard.model.inputs.licences import PRODUCT_NAMES, Product, product_of
from wizard.model.inputs.site_settings import branch_count
from wizard.model.labels.names import join_texts
from wizard.model.results.licence_notes import datacenter_cores, describe_unpriced_sql, transfer_note
from wizard.model.sales.conditions import Condition, rounded_for_prose
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text

LICENCES_KEY: Final = "licences"


def licence_conditions(offer: Offer) -> Iterator[Condition]:
    """Yield what the price assumes of the licences. Of an answered product, one sentence remains."""
    design = offer.design
    if design.licence_transfer is None or transfer_note(design) is None:
        return
    assumed = open_licence_questions(offer.project)
    moving = dict.fromkeys(product_of(licensed.software) for licensed in licensed_today(offer.project))
    statements = [_assumption(offer, product) if product in assumed else _answer(offer, product) for product in moving]
    if not assumed:
        yield Condition(LICENCES_KEY, "licences", join_texts(statements, " "))
        return
    net = rounded_for_prose(design.licence_transfer.if_none_moves_net)
    amount = Text(
        "Buying all of them new would cost about {net:estimate} {currency} over {years:year|years}, plus CALs."
    )
    if "windows" not in assumed:
        amount = Text("Buying all licences new would cost about {net:estimate} {currency} over {years:year|years}.")
    yield Condition(
        LICENCES_KEY,
        "licences",
        join_texts(statements, " "),
        join_texts(_caveats(offer, assumed), " "),
        amount.filled(net=net, currency=offer.currency, years=offer.years),
        net,
    )


def _is_per_vm(offer: Offer) -> bool:
    windows = offer.design.windows_licensing
    return windows is None or windows.method == "per-vm"


def _count_windows_vms(offer: Offer) -> int:
    project = offer.project
    running = (group for group in project.workload.groups if not group.disks_only)
    windows = (group for group in running if "windows-server" in group.software)
    return sum(group.count * branch_count(project, group.site) for group in windows)


def _assumption(offer: Offer, product: Product) -> Text:
    if product == "sql":
        return Text("We assume SQL Server licences with Software Assurance, which can move.")
    if _is_per_vm(offer):
        text = Text(
            "We assume that you own Windows Server licences for {n:VM|VMs}, per VM and with "
            "Software Assurance also for the CALs."
        )
        return text.filled(n=_count_windows_vms(offer))
    return Text("We assume that the Windows Server licences of today’s hosts move to the new servers.")


def _answer(offer: Offer, product: Product) -> Text:
    if product == "windows" and not _is_per_vm(offer):
        return Text(
            "The price assumes that Windows Server Datacenter licences for all cores of today’s hosts move with the "
            "VMs, which OEM licences cannot."
        )
    return Text("The price assumes that your {products} licences move with the VMs.", products=PRODUCT_NAMES[product])


def _caveats(offer: Offer, assumed: list[Product]) -> Iterator[Text]:
    design = offer.design
    assert design.licence_transfer is not None
    if "windows" in assumed:
        lacks_cores = any(line.part.startswith("windows") for line in design.licence_transfer.additional_lines)
        if _is_per_vm(offer):
            text = Text("Datacenter licences must instead cover all {n:core|cores}; OEM licences cannot move.")
        elif lacks_cores:
            text = Text(
                "Today’s licences do not cover all new cores, so this offer names the rest. OEM licences cannot move."
            )
        else:
            text = Text("OEM licences cannot move.")
        yield text.filled(n=datacenter_cores(design))
    if not any(line.part.startswith("sql-") for line in design.licence_transfer.all_lines):
        yield describe_unpriced_sql(design)
    yield Text("Have the count confirmed.")
