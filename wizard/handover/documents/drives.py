"""Commands that select a machine's empty drives and build ZFS pools or Ceph OSDs from them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence

from wizard.handover.documents.steps import HANDOVER_DIR
from wizard.model.delivery.handover import HandoverPlan
from wizard.model.labels.names import join_texts, listed_part_name
from wizard.model.parts.node_group import Drives, PoolLayout, total_count
from wizard.model.values.text import Text
from wizard.model.values.units import GIB, ceil_div


def bought_drives(pool: PoolLayout) -> PoolLayout:
    """Return a pool without the drives that the customer already has."""
    fields = ("drives", "special", "spares")
    return pool.model_copy(
        update={name: tuple(drives for drives in getattr(pool, name) if not drives.owned) for name in fields}
    )


def describe_drives(components: Sequence[Drives]) -> Text:
    """List drives by quantity and model."""
    return join_texts(
        Text("{n} × {name:part}", n=drives.count, name=listed_part_name(drives.part)) for drives in components
    )


def _select_commands(array: str, components: Sequence[Drives]) -> Iterator[str]:
    """Yield the command that puts drives into a shell array, largest first; it is empty if any is missing."""
    interface_unknown = any(not drives.part.id for drives in components)
    counts: Counter[tuple[int, str]] = Counter()
    for drives in components:
        kind = "flash" if interface_unknown and drives.part.kind != "hdd" else drives.part.kind
        counts[drives.part.bytes, kind] += drives.count
    selections: list[str] = []
    for (size, drive_kind), count in sorted(counts.items(), reverse=True):
        operator = "+=" if selections else "="
        selections.append(f"{array}{operator}($(bash {HANDOVER_DIR}/free-drives {count} {drive_kind} {size}))")
    if not selections:
        return
    command = " && ".join(selections)
    if len(selections) > 1:
        command += f" || {array}=()"
    yield command


def _select_pool_commands(pool: PoolLayout) -> Iterator[str]:
    yield from _select_commands("D", pool.drives)
    yield from _select_commands("M", pool.special)


def _vdevs(kind: str, array: str, drives: int, width: int) -> list[str]:
    return [f'{kind} "${{{array}[@]:{number * width}:{width}}}"' for number in range(drives // width)]


def _spare_commands(name: str, pool: PoolLayout) -> Iterator[str]:
    if pool.spares:
        yield from _select_commands("S", pool.spares)
        yield f'zpool add {name} spare "${{S[@]}}"'


def _ashift_option(plan: HandoverPlan) -> str:
    return f"-o ashift={plan.rules.whole('zfs.sector').bit_length() - 1}"


def zpool_commands(name: str, pool: PoolLayout, plan: HandoverPlan) -> Iterator[str]:
    """Yield the commands that create a ZFS pool."""
    vdevs = _vdevs(pool.layout, "D", pool.drive_count, pool.width)
    force = ""
    if pool.special:
        vdevs.append('special mirror "${M[@]}"')
        force = " -f"  # the special mirror's redundancy may differ from that of the data
    yield from _select_pool_commands(pool)
    yield f"zpool create{force} {_ashift_option(plan)} -O compression=on -O relatime=on {name} {' '.join(vdevs)}"
    yield f"systemctl enable zfs-import@{name}.service"
    yield from _spare_commands(name, pool)


def zpool_add_commands(name: str, added: PoolLayout, plan: HandoverPlan) -> Iterator[str]:
    """Yield the commands that add vdevs. Without ``-f``, ZFS refuses used drives and a different redundancy."""
    ways = added.width if added.layout == "mirror" else int(added.layout[-1]) + 1
    vdevs = _vdevs(added.layout, "D", added.drive_count, added.width)
    vdevs += _vdevs("special mirror", "M", total_count(added.special), ways)
    yield from _select_pool_commands(added)
    if vdevs:
        yield f"zpool add {_ashift_option(plan)} {name} {' '.join(vdevs)}"
    yield from _spare_commands(name, added)


def osd_commands(pool: PoolLayout, device_class: str) -> Iterator[str]:
    """Yield the commands that create an OSD on each data drive."""
    create = f'pveceph osd create "${{D[i]}}" --crush-device-class {device_class}'
    if count := total_count(pool.special):
        size = min(drives.part.bytes for drives in pool.special)
        osds_per_db = ceil_div(pool.drive_count, count)
        # LVM reserves a small part of the drive.
        create += f' --db_dev "${{M[i%{count}]:?}}" --db_dev_size {(size - GIB) // osds_per_db // GIB}'
    yield from (*_select_pool_commands(pool), 'for i in "${!D[@]}"', f"do {create}; done")
