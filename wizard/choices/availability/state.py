"""Which backup choices a project has made, and the facts on which the other choices depend."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cached_property

from wizard.choices.availability.backup_choices import (
    BACKUP_ROW,
    NEW_SERVER,
    NO_BACKUP,
    NO_OFFSITE,
    OFFLINE_ROW,
    OFFSITE_ROW,
    OWN_MACHINE,
    OWN_PRODUCT,
    PROVIDER_COPY,
    RETENTIONS,
    SECOND_SERVER,
    BackupPurchase,
    BackupRow,
    chosen_kind,
)
from wizard.model.inputs.project import Backup, Keep, Project
from wizard.model.results.backup import OffsiteCopy, ProviderLine
from wizard.model.results.design import Design
from wizard.project.planning_rules import project_rules
from wizard.project.site_layout import site_layouts


@dataclass(frozen=True)
class BackupState:
    """A project with its design, and the two selections in the window that change no answer."""

    project: Project
    design: Design | None
    is_sized: bool = True
    """False while the design is still that from before the last edit."""
    selects_product: bool = False
    """Whether the customer's product is selected, even if it has no name yet."""
    selects_custom: bool = False
    """Whether a custom retention is selected, even if its figures are those of a preset."""

    @cached_property
    def answers(self) -> Backup:
        """The stored backup requirements."""
        return self.project.backup or Backup()

    def _chosen(self, row: BackupRow) -> BackupPurchase:
        key = chosen_kind(row, self.project, self.design)
        return next((kind for kind in row.kinds if kind.key == key), row.removal)

    @cached_property
    def target(self) -> BackupPurchase:
        """The selected entry of the Backup list."""
        if self.selects_product or self.project.backup_product:
            return OWN_PRODUCT
        chosen = self._chosen(BACKUP_ROW)
        return OWN_PRODUCT if chosen is NO_BACKUP and self.reuses_servers else chosen

    @cached_property
    def keep(self) -> Keep:
        """The stated retention, or else the assumed one."""
        rules = project_rules(self.project)
        assumed = Keep(daily=rules.whole("default.keep_daily"), weekly=rules.whole("default.keep_weekly"))
        return self.answers.keep or assumed

    @cached_property
    def retention(self) -> BackupPurchase | None:
        """The selected preset; None for a custom retention."""
        if self.selects_custom:
            return None
        current = {"backup.keep": self.keep}
        return next((preset for preset in RETENTIONS if preset.answers(self.project, None) == current), None)

    @cached_property
    def offsite(self) -> BackupPurchase:
        """The selected off-site copy."""
        chosen = self._chosen(OFFSITE_ROW)
        return SECOND_SERVER if chosen is NO_OFFSITE and self.requires_full_copy else chosen

    @cached_property
    def offline(self) -> BackupPurchase:
        """The selected offline copy."""
        return self._chosen(OFFLINE_ROW)

    def is_settled(self, purchase: BackupPurchase) -> bool:
        """Return whether a choice is already made. Clicking it again must not reset its details."""
        if purchase is SECOND_SERVER and self.assumes_copy:
            return False
        return purchase in (self.target, self.retention, self.offsite, self.offline)

    @property
    def assumes_copy(self) -> bool:
        """Whether there is a second server that neither an answer nor the standby site requires."""
        return self.offsite is SECOND_SERVER and self.answers.offsite is None and not self.requires_full_copy

    @property
    def reuses_servers(self) -> bool:
        """Whether the VMs stay on existing servers, which keep their current backup unless one is offered."""
        return self.design is not None and self.design.keeps_servers

    @property
    def lacks_vms(self) -> bool:
        """Whether hardware is offered without VMs. A project that is still empty is expected to get some."""
        return self.project.can_be_sized and not self.project.workload.groups

    @property
    def wants_backup(self) -> bool:
        """Whether a backup with Proxmox Backup Server is selected."""
        return self.target in BACKUP_ROW.kinds

    @property
    def lacks_capacity(self) -> bool:
        """Whether there is nothing from which a backup could be sized."""
        is_included = self.design is not None and self.design.includes_backup
        return self.lacks_vms and not self.answers.min_capacity and not is_included

    @property
    def is_omitted(self) -> bool:
        """Whether the design has no backup, whatever the answers ask for."""
        return self.is_sized and self.design is not None and not self.design.includes_backup

    @property
    def shows_retention(self) -> bool:
        """Whether the retention sizes the backup."""
        return self.wants_backup and not self.lacks_vms

    @property
    def shows_copies(self) -> bool:
        """Whether there is a backup on site, from which copies can be made."""
        return self.target in (NEW_SERVER, OWN_MACHINE) and not self.lacks_capacity

    @property
    def has_branches(self) -> bool:
        """Whether other sites send their backups to the main one."""
        return "branches" in site_layouts(self.project)

    @property
    def feeds_standby(self) -> bool:
        """Whether a standby site restores from the second backup server."""
        return self.design is not None and self.design.configuration.syncs_backups

    @property
    def has_own_price(self) -> bool:
        """Whether doing without the backup shows what it costs. A standby site would need a replacement for it."""
        return not self.feeds_standby

    @cached_property
    def has_partial_standby(self) -> bool:
        """Whether a standby site takes over only some of the VMs."""
        has_standby = self.design is not None and self.design.standby is not None
        return has_standby and not all(group.standby for group in self.project.workload.groups)

    @property
    def requires_full_copy(self) -> bool:
        """Whether the standby site needs a copy of every VM, so that declining the copy saves nothing."""
        return self.feeds_standby and not self.has_partial_standby

    @property
    def link(self) -> OffsiteCopy | ProviderLine | None:
        """The transfer of the backups to another site, if there are VMs to calculate it from."""
        design = self.design
        if design is None or self.lacks_vms:
            return None
        if design.backup is not None:
            if self.offsite is PROVIDER_COPY and design.backup.provider_line is not None:
                return design.backup.provider_line
            return design.backup.offsite_copy
        return None if design.outside_backup is None else design.outside_backup.line
