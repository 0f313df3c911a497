"""What today's datastores say about the storage of servers whose drives are not listed."""

from __future__ import annotations

from wizard.model.inputs.project import Existing


def datastore_bytes(existing: Existing, *kinds: str) -> int:
    """Return the capacity of the datastores of some kinds [bytes]. Of block and file storage, the larger counts."""
    datastores = [datastore for datastore in existing.datastores if datastore.kind in kinds]
    files = sum(datastore.capacity for datastore in datastores if datastore.is_file_storage)
    return max(files, sum(datastore.capacity for datastore in datastores) - files)


def lacks_storage_system(existing: Existing, needed_bytes: int) -> bool:
    """Return whether the VMs are on the hosts' own drives, with no storage system that could take them.

    A small shared datastore beside vSAN, such as one for ISO images, is no such system.
    """
    return datastore_bytes(existing, "shared") < min(
        needed_bytes, datastore_bytes(existing, "local", "hyper-converged")
    )
