"""Runbook steps for graphics cards. The commands are templates, since addresses are unknown before delivery.

Sources: Proxmox VE Administration Guide, "PCI(e) Passthrough" and "Resource Mapping"; the wiki page "NVIDIA vGPU on
Proxmox VE". None of this has been run on real cards.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from wizard.handover.documents.steps import (
    GuideLink,
    RunbookStep,
    RunbookTable,
    StepAction,
    StepWarning,
    prompt_command,
    run_on,
)
from wizard.model.delivery.handover import Guest, HandoverPlan, Installation, Machine
from wizard.model.results.gpu import GpuFigures, GpuUse
from wizard.model.values.text import Text
from wizard.model.values.units import GIB

_GUIDE = GuideLink("Proxmox VE Administration Guide, QEMU/KVM Virtual Machines")
_WHOLE_CARDS = "gpu-card"
_PREPARE = Text(
    "Turn on the IOMMU in the firmware of each node with a card, and SR-IOV for shared cards. These commands are "
    "templates that have not been run on real cards."
)
_ON_ITS_NODE = Text("On the VM’s node")
_MAP = Text(
    "Create each mapping with one device per node, from the listed values: DEVICE and SUBSYSTEM are IDs such as "
    "10de:27b8, ADDRESS is like 0000:41:00.0, and GROUP is the IOMMU group. For a shared GPU, take a virtual function."
)
_COMPLETE = Text(
    "Under Datacenter > Resource Mappings, add the other whole cards and all virtual functions of the shared GPUs, up "
    "to the numbers in the table. A GPU belongs to one mapping only."
)
_MAINTENANCE = Text(
    "A node’s shutdown can hang on VMs with a GPU: shut them down or move them offline first. Live migration with a "
    "shared GPU is experimental: it needs the mapping option live-migration-capable, and support by card and driver. "
    "Leave automatic rebalancing off, as HA does not know which node has a free GPU."
)


def _mapping_name(use: GpuUse) -> str:
    """Return the name of a use's mapping, which is the same at a standby site."""
    return _WHOLE_CARDS if use.cards else f"gpu-{use.memory_bytes // GIB}g"


def _gpus_by_mapping(cluster: Installation, gpu: GpuFigures) -> dict[str, dict[Machine, int]]:
    mappings: dict[str, dict[Machine, int]] = {}
    for use in gpu.uses:
        by_node = mappings.setdefault(_mapping_name(use), {})
        for node, guests in zip(cluster.nodes, use.dedicated_by_node, strict=True):
            if count := use.gpus_per_node + guests * use.cards:
                by_node[node] = by_node.get(node, 0) + count
    return mappings


def gpu_mapping_steps(cluster: Installation) -> Iterator[RunbookStep]:
    """Yield the step that prepares a cluster's cards and gives them the same names on all nodes."""
    if (gpu := cluster.design.gpu) is None or not gpu.uses:
        return
    mappings = _gpus_by_mapping(cluster, gpu)
    nodes = [node for node in cluster.nodes if any(node in by_node for by_node in mappings.values())]
    actions: list[StepAction] = [gpu.summary, _PREPARE]
    if cluster.running is not None:
        actions.append(Text("Install the cards one node at a time, after evacuating it. Extend mappings that exist."))
    if any(not use.cards for use in gpu.uses):
        actions += [
            run_on(nodes, "pve-nvidia-vgpu-helper setup"),
            Text("Install NVIDIA’s vGPU host driver from its licensing portal, and restart the node. Then run:"),
            run_on(nodes, "systemctl enable --now pve-nvidia-sriov@ALL.service"),
        ]
    rows = [(name, node.name, count) for name, by_node in mappings.items() for node, count in by_node.items()]
    actions += [
        run_on(nodes, "lspci -Dnnv -d 10de:"),
        _MAP,
        RunbookTable(((Text("Mapping"), 1), (Text("Node"), 1), (Text("GPUs"), 1)), rows),
        *(run_on(cluster.first_node, *_mapping_commands(name, list(by_node))) for name, by_node in mappings.items()),
        _COMPLETE,
        _GUIDE,
    ]
    checks = [run_on(cluster.first_node, "pvesh get /cluster/mapping/pci")]
    expected = Text("Datacenter > Resource Mappings shows every device without an error.")
    yield RunbookStep(Text("Map the graphics cards"), actions, expected, checks)


def _mapping_commands(name: str, nodes: Sequence[Machine]) -> Iterator[str]:
    yield from map(prompt_command, ("DEVICE", "SUBSYSTEM"))
    command = f"pvesh create /cluster/mapping/pci --id {name}"
    if name != _WHOLE_CARDS:
        command += " --mdev 1"
    for number, node in enumerate(nodes, start=1):
        yield f"read -rp '{node.name} ADDRESS GROUP: ' ADDRESS{number} GROUP{number}"
        device = f"path=$ADDRESS{number},id=$DEVICE,subsystem-id=$SUBSYSTEM,iommugroup=$GROUP{number}"
        command += f' --map "node={node.name},{device}"'
    yield command


def gpu_guest_steps(plan: HandoverPlan) -> Iterator[RunbookStep]:
    """Yield for each cluster the step that gives VMs their GPU and the HA settings for it."""
    for cluster in plan.installations:
        gpu = cluster.design.gpu
        if gpu is None or not gpu.uses or cluster.is_standby:
            continue
        actions: list[StepAction] = [Text("Shut each VM down. On its node, run the commands for its GPU:")]
        for use in gpu.uses:
            guests = [guest for guest in cluster.guests if guest.group.gpu in use.needs]
            actions += _guest_actions(use, guests, cluster)
        actions.append(Text("Install NVIDIA’s guest driver; a VM with a share also needs the licence token."))
        if len(cluster.nodes) > 1:
            actions.append(StepWarning(_MAINTENANCE))
        title = Text("{name}: give the VMs their GPU", name=cluster.name)
        yield RunbookStep(title, actions, Text("Each VM starts, and nvidia-smi in it shows its GPU."))


def _guest_actions(use: GpuUse, guests: Sequence[Guest], cluster: Installation) -> Iterator[StepAction]:
    ids = ", ".join(str(guest.id) for guest in guests)
    name = _mapping_name(use)
    yield Text("{what}: VM {ids}.", what=use.label, ids=ids) if ids else use.label
    devices = " ".join(f"--hostpci{number} mapping={name}" for number in range(use.cards))
    lines = [prompt_command("VMID"), f'qm set "$VMID" {devices}']
    if not use.cards:
        yield Text("TYPE is the number of the profile with this size, as the VM’s Hardware > PCI Device lists it.")
        lines[1:] = [prompt_command("TYPE"), f'qm set "$VMID" --hostpci0 "mapping={name},mdev=nvidia-$TYPE"']
    yield run_on((), *lines, label=_ON_ITS_NODE)
    if use.ha_guests and not cluster.design.recovery.manual_restart:
        yield Text("For each of these VMs that is in HA, let HA try every other node:")
        yield run_on((), f'ha-manager set "vm:$VMID" --max_relocate {len(cluster.nodes) - 1}', label=_ON_ITS_NODE)
