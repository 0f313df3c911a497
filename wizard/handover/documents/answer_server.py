"""The runbook step that installs a server from Datacenter Manager's answer server.

Source: Proxmox Datacenter Manager documentation, Automated Installations.
"""

from __future__ import annotations

from collections.abc import Iterator

from wizard.handover.documents.steps import Checklist, RunbookStep, StepAction, StepWarning, prompt_command, run_on
from wizard.model.delivery.handover import HandoverPlan
from wizard.model.values.text import Text

_INTRODUCTION = Text(
    "Optional, for a replacement or a site that is installed later: one image per product serves all machines. It "
    "needs Datacenter Manager 1.1, the installer of Proxmox VE 9.2 or later, and DHCP with a route to the manager "
    "(TCP 8443) during the installation."
)
_TASKS = (
    Text("Under Authentication Tokens, add a token for installations. TOKEN is its name and secret, as NAME:SECRET."),
    Text(
        "Under Prepared Answers, add one answer per machine, with the values and the completed filters of its "
        "machines/NAME/answer.toml. Enter a root password, turn DHCP off, choose Power off, and authorise the token."
    ),
    Text("Set the target filter /dmi/system/serial to the serial number that the machine’s BMC shows."),
    Text(
        "Turn on Pin Network Interfaces. The manager cannot assign the port names: before the step “Set up the "
        "network”, identify each port by its MAC address and correct the names in machines/NAME/interfaces."
    ),
)
_WARNING = Text(
    "A machine that boots this image and matches an answer is erased without a prompt. Set no default answer, and "
    "remove each answer after its installation."
)


def has_answer_server(plan: HandoverPlan) -> bool:
    """Return whether the plan has Datacenter Manager, and new servers with answer files."""
    if not plan.offer.design.per_site:
        return False
    for cluster in plan.installations:
        if cluster.running is None and any(not node.owned for node in cluster.nodes):
            return True
    return False


def answer_server_steps(plan: HandoverPlan) -> Iterator[RunbookStep]:
    """Yield the step, if the sites have a Datacenter Manager."""
    if not has_answer_server(plan):
        return
    managers = plan.having("manager")
    if managers:
        address = managers[0].address
        prompts = ["ISO", "FINGERPRINT"]
    else:
        address = "$MANAGER_ADDRESS"
        prompts = ["MANAGER_ADDRESS", "ISO", "FINGERPRINT"]
    prepare = (
        'proxmox-auto-install-assistant prepare-iso "$ISO" --fetch-from http '
        f'--url "https://{address}:8443/api2/json/auto-install/answer" '
        '--cert-fingerprint "$FINGERPRINT" --answer-auth-token "$TOKEN"'
    )
    actions: list[StepAction] = [
        _INTRODUCTION,
        StepWarning(_WARNING),
        Checklist(_TASKS),
        Text(
            "ISO is the path of the product’s image, FINGERPRINT the SHA-256 fingerprint of the manager’s certificate. "
            "Boot the machine from the new image, and keep that image private: it contains the token."
        ),
        run_on((), *map(prompt_command, prompts), prompt_command("TOKEN", secret=True), prepare),
    ]
    expected = Text("The manager lists the installation with the right answer, and the machine has its planned name.")
    yield RunbookStep(Text("Install a server from Datacenter Manager"), actions, expected)
