"""The runbook step for mail gateways. Source: Proxmox Mail Gateway documentation, Planning for Deployment."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.handover.documents.guest_script import guest_script_command
from wizard.handover.documents.steps import RunbookStep, StepAction, run_on
from wizard.model.delivery.handover import HandoverPlan
from wizard.model.inputs.mail_gateways import mail_gateway_groups
from wizard.model.values.text import Text

_CONNECT = Text(
    "Activate each gateway’s key and set the relay to the mail server. Allow TCP 25 to and from the Internet, TCP 26 "
    "from the mail server, and TCP 8006 only from the administrators. Run several gateways on different nodes, and "
    "join them in a Mail Gateway cluster. Change the MX records last."
)


def mail_gateway_steps(plan: HandoverPlan) -> Iterator[RunbookStep]:
    """Yield the step that installs the VMs of the mail gateways."""
    for group in mail_gateway_groups(plan.offer.project, plan.rules):
        actions: list[StepAction] = [
            Text(
                "Create {n:VM|VMs} with {vcpus:vCPU|vCPUs}, {memory:size} of memory and a disk of {disk:size} at the "
                "main site, and install from the Proxmox Mail Gateway ISO image.",
                n=group.count,
                vcpus=group.vcpus,
                memory=group.memory,
                disk=group.disk,
            )
        ]
        for cluster in plan.installations:
            if ids := " ".join(str(guest.id) for guest in cluster.guests if guest.is_mail_gateway):
                actions.append(Text("Take ID, node and pool from the VM list; they are in no wave. Then run:"))
                actions.append(run_on(cluster.first_node, guest_script_command(cluster, ids)))
        expected = Text("A test mail passes each gateway in both directions, and the gateways are in a backup job.")
        if not plan.having("backup"):
            expected = Text("A test mail passes each gateway in both directions.")
        yield RunbookStep(Text("Install Mail Gateway"), [*actions, _CONNECT], expected)
