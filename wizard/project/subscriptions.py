"""The subscription level that a project states for a product, and the one that its design has."""

from __future__ import annotations

from typing import Final, Literal

from wizard.engine.requirements.design_standard import cluster_subscription_level
from wizard.model.inputs.project import Project
from wizard.model.inputs.standard import SUBSCRIPTION_LEVELS
from wizard.model.parts.catalogue import Subscription
from wizard.model.parts.configuration import components_of
from wizard.model.results.design import Design

Product = Literal["pve", "pbs"]
SUBSCRIPTION_PATHS: Final[dict[Product, str]] = {
    "pve": "preferences.subscription",
    "pbs": "preferences.backup_subscription",
}


def stated_level(project: Project, product: Product) -> str | None:
    """Return the level that the user has chosen for a product; None if it is automatic."""
    preferences = project.preferences
    if product == "pve" or preferences.backup_subscription is None:
        return preferences.subscription
    return None if preferences.backup_subscription == "automatic" else preferences.backup_subscription


def offered_levels(design: Design, product: Product) -> set[str]:
    """Return the levels that a design has for a product: those of all nodes, or those bought for the backup."""
    hardware = design.configuration
    if product == "pve":
        return {level for level in map(cluster_subscription_level, hardware.clusters) if level is not None}
    if hardware.backup is None:
        return {line.part.removeprefix("pbs-") for line in design.bill if line.part.startswith("pbs-")}
    parts = (component.part for component in components_of(hardware.backup) if not component.owned)
    return {part.level for part in parts if isinstance(part, Subscription)}


def offered_level(design: Design | None, product: Product) -> str | None:
    """Return the highest level that a design has for a product; None if it has no such subscription."""
    levels = set() if design is None else offered_levels(design, product)
    return next((level for level in reversed(SUBSCRIPTION_LEVELS) if level in levels), None)
