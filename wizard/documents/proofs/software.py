"""Proofs about Proxmox VE: features of every installation, and those that depend on the storage."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.documents.proofs.values import count_proof
from wizard.model.inputs.tender import AmountScope, Proof
from wizard.model.labels.names import join_texts
from wizard.model.results.design import Design
from wizard.model.results.pools import describe_ceph_protection
from wizard.model.values.text import Text

_SCOPES: tuple[AmountScope, ...] = ("total", "guests")
_FEATURES = (
    (("proxmox", "kvm", "bare metal"), Text("Hypervisor"), Text("Proxmox VE (KVM, bare metal)")),
    (("web interface", "command line", "api"), Text("Administration"), Text("Web interface, command line, REST API")),
    (("directory",), Text("User directories"), Text("Active Directory, LDAP, OpenID Connect")),
    (("two factors", "roles"), Text("Access control"), Text("Two-factor authentication, role-based permissions")),
    (("containers", "templates"), Text("Guest types"), Text("VMs, VM templates, LXC containers")),
    (("vlans",), Text("VLANs (IEEE 802.1Q)"), Text("yes")),
    (("io limits",), Text("I/O limits for each virtual disk"), Text("yes")),
)
"""The subjects that each line of the bid proves. The first one is its key."""
_STORAGE_TYPES = {
    "ceph-replicated": (Text("Ceph, distributed over the servers"), frozenset(("ceph", "distributed"))),
    "zfs": (Text("ZFS"), frozenset(("zfs",))),
}


def software_proofs() -> Iterator[Proof]:
    """Yield the features that need no particular hardware or subscription."""
    for subjects, label, value in _FEATURES:
        yield from (Proof(subject, "software", label, value, scopes=_SCOPES, key=subjects[0]) for subject in subjects)


def storage_feature_proofs(design: Design) -> Iterator[Proof]:
    """Yield the features of Ceph or ZFS. Those of a storage system depend on its model and set-up."""
    storages = [cluster.design.storage for cluster in design.clusters]
    kinds = {"ceph-replicated" if storage.is_ceph else storage.kind for storage in storages}
    if len(kinds) != 1 or any(storage.existing for storage in storages):
        return
    kind = kinds.pop()
    if kind not in _STORAGE_TYPES:
        return
    name, attributes = _STORAGE_TYPES[kind]
    yield Proof(
        "storage type",
        "storage",
        Text("Storage for VMs"),
        name,
        scopes=_SCOPES,
        kinds=attributes,
        key=f"storage type/{kind}",
    )
    copies = {storage.copies for storage in storages}
    if any(storage.erasure_profile for storage in storages):
        label = Text("Protection of the VM data")  # no number of replicas is true for all of it
        protection = join_texts(dict.fromkeys(map(describe_ceph_protection, storages)), "; ")
        yield Proof(
            "storage type", "storage", label, protection, scopes=_SCOPES, kinds=attributes, key="erasure coding"
        )
    elif "ceph" in attributes and len(copies) == 1:
        yield count_proof("replicas", "storage", Text("Replicas of the VM data"), copies.pop(), scopes=_SCOPES)
    label = Text("Thin provisioning, snapshots and clones of running VMs")
    live = frozenset(("live",))
    for subject in ("thin provisioning", "snapshots", "clones"):
        yield Proof(subject, "storage", label, Text("yes"), scopes=_SCOPES, kinds=live, key="thin provisioning")
