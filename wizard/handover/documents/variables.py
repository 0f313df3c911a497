"""The plan's values as variables for Ansible and for OpenTofu or Terraform.

They contain no free text, which Ansible could run as a template.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from dataclasses import asdict, dataclass
from typing import Final

from wizard.handover.documents.config_files import COROSYNC_LINKS
from wizard.model.delivery.handover import HandoverPlan, Installation, Machine

_Variables = dict[str, object]
_GROUP_BY_ROLE: Final = {"backup": "pbs", "qdevice": "qdevice", "manager": "pdm"}
_CLUSTER_PREFIX: Final = "cluster_"


@dataclass(frozen=True, slots=True)
class _Group:
    hosts: dict[str, _Variables]
    vars: _Variables


def _general_variables(plan: HandoverPlan) -> _Variables:
    return {f"pve_{key}": plan.values[key] for key in ("domain", "dns", "ntp", "mailto", "timezone")}


def _groups(plan: HandoverPlan) -> dict[str, _Group]:
    groups = {
        _CLUSTER_PREFIX + cluster.name.replace("-", "_"): _Group(
            {host.name: _host_variables(host) for host in cluster.hosts if not host.running},
            # A playbook must not set up a running cluster or its storage again.
            _cluster_variables(cluster, plan) if cluster.running is None else {},
        )
        for cluster in plan.installations
    }
    for role, name in _GROUP_BY_ROLE.items():
        if machines := [machine for machine in plan.to_install() if machine.role == role]:
            groups[name] = _Group({machine.name: _host_variables(machine) for machine in machines}, {})
    return groups


def _cluster_variables(cluster: Installation, plan: HandoverPlan) -> _Variables:
    storage = cluster.design.storage
    variables = {
        "cluster_name": cluster.name,
        "cluster_members": [node.name for node in cluster.members],
        "corosync_priorities": dict(COROSYNC_LINKS) if len(cluster.members) > 1 else None,
        "qdevice_address": cluster.qdevice and not cluster.qdevice.running and cluster.qdevice.address,
        "storage_kind": storage.kind,
        "storage_pools": [pool.name for pool in cluster.pools],
        "storage_copies": int(storage.copies),
        "ceph_release": cluster.monitors and plan.values.get("ceph-release"),
        "ceph_min_size": storage.min_size and int(storage.min_size),
        "ceph_monitors": [monitor.name for monitor in cluster.monitors],
        "backup_targets": [
            {
                "id": target.name,
                "server": target.server.address,
                "datastore": target.store,
                "namespace": target.namespace,
            }
            for target in cluster.targets
            if not target.server.running
        ],
    }
    return {name: value for name, value in variables.items() if value}


def _host_variables(machine: Machine) -> _Variables:
    variables: _Variables = {"ansible_host": machine.address, "gateway": machine.gateway}
    for leg in (*machine.legs, *filter(None, [machine.bmc])):
        values = {
            "cidr": leg.cidr,
            "vlan": int(leg.subnet.vlan or 0),
            "mtu": int(leg.subnet.mtu),
            "bond": leg.bond,
            "ports": ",".join(port.name for port in leg.ports if port.name),
            "portals": ",".join(leg.portals),
        }
        variables |= {f"{leg.subnet.network.replace('-', '_')}_{key}": value for key, value in values.items() if value}
    return variables | ({"rack": machine.rack} if machine.rack else {})


def _assignments(variables: _Variables) -> list[str]:
    return [f"{name}={value}" for name, value in variables.items()]


def ansible_inventory_lines(plan: HandoverPlan) -> Iterator[str]:
    """Yield the lines of an Ansible inventory."""
    yield from ("[all:vars]", "ansible_user=root", *_assignments(_general_variables(plan)))
    groups = _groups(plan)
    for name, group in groups.items():
        yield from ("", f"[{name}]")
        yield from (" ".join([host, *_assignments(variables)]) for host, variables in group.hosts.items())
        if group.vars:
            yield from ("", f"[{name}:vars]", *_assignments(group.vars))
    yield from ("", "[pve:children]", *(name for name in groups if name.startswith(_CLUSTER_PREFIX)))


def tfvars_lines(plan: HandoverPlan) -> list[str]:
    """Return the lines of a ``.tfvars.json`` file: the inventory's general variables, and its groups."""
    groups = {name: asdict(group) for name, group in _groups(plan).items()}
    return json.dumps({**_general_variables(plan), "pve_groups": groups}, indent=2).splitlines()


def example_files(plan: HandoverPlan) -> list[str]:
    """Return the names of the bundled examples that have a machine to work on."""
    has_nodes = any(not node.running for cluster in plan.installations for node in cluster.nodes)
    if has_nodes:
        return ["playbook.yml", "main.tf"]
    if plan.to_install("backup"):
        return ["playbook.yml"]
    return []
