"""NVIDIA's yearly licences for VMs with a share of a GPU."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.engine.bill_item import BillItem
from wizard.engine.requirements.context import Context
from wizard.model.parts.catalogue import Part
from wizard.model.results.conversion import rule_price
from wizard.model.results.gpu import GPU_LICENCE_PREFIX
from wizard.model.values.text import Text

_EDITIONS = {"vpc": ("NVIDIA vPC", "gpu.vpc_price"), "vws": ("NVIDIA RTX vWS", "gpu.vws_price")}


def gpu_licence_items(context: Context) -> Iterator[BillItem]:
    """Yield one licence for each of today's running VMs with a share. A standby site uses the same ones."""
    counts = dict.fromkeys(_EDITIONS, 0)
    for group in context.answers.guests.with_gpu if context.answers.buys_gpu_licences else ():
        if group.gpu and group.gpu.memory and not (group.gpu.cards or group.disks_only):
            counts["vpc" if group.gpu.memory <= context.rules("gpu.vpc_memory") else "vws"] += group.count
    for edition, (name, rule) in _EDITIONS.items():
        if counts[edition]:
            price = rule_price(context.rules[rule], context.catalogue).model_copy(update={"date": context.on})
            part = Part(id=GPU_LICENCE_PREFIX + edition, vendor="NVIDIA", name=name, price=price)
            purpose = Text("One licence per running VM with a GPU share")
            text = Text("{name}, 1 year", name=name)
            yield BillItem("subscriptions", part, counts[edition], purpose, "year", text=text)
