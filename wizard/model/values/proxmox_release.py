"""The release of Proxmox VE that offers name and the runbook installs."""

from typing import Final

PVE_VERSION: Final = "9.3"
