"""Time that HA or an administrator needs to restart the guests of a failed node."""

from __future__ import annotations

from wizard.engine.calculation.formula import BoundFormula, Formula
from wizard.engine.cluster.shape import Shape
from wizard.engine.requirements.context import Context
from wizard.model.values.units import SECONDS_PER_MINUTE, ceil_div

GUEST_STARTS_FORMULA = Formula("start * ceil(ceil(ceil(guests * failures / nodes) / survivors) / workers)")
RESTART_FORMULA = Formula(f"ceil((release + master + rounds + {GUEST_STARTS_FORMULA.text}) / minute)")
_START_FORMULA = Formula("ceil(decision + guests * each)")
_START_AND_RESTORE_FORMULA = Formula("ceil(decision + max(guests * each, restore))")
_ONE_GUEST_INPUTS = {
    "guests": (1, "guests"),
    "failures": (1, "nodes"),
    "nodes": (1, "nodes"),
    "survivors": (1, "nodes"),
}


def start_duration(guests: int, restore_minutes: int | None = None) -> BoundFormula:
    """Return the time from the decision until an administrator has started the guests elsewhere [minutes]."""
    rules = {"decision": "standby.decision_minutes", "each": "standby.guest_minutes"}
    inputs = {"guests": (guests, "guests")}
    if restore_minutes is None:
        return BoundFormula(_START_FORMULA, inputs, **rules)
    return BoundFormula(_START_AND_RESTORE_FORMULA, {**inputs, "restore": (restore_minutes, "minutes")}, **rules)


def restart_minutes(shape: Shape, context: Context) -> BoundFormula:
    """Return the time until the guests of the failed nodes run again, restarted manually or by HA [minutes]."""
    if context.answers.restarts_manually:
        failed_guests = ceil_div(context.demand.surviving_guests * shape.failures, shape.nodes)
        return start_duration(failed_guests)
    return ha_restart_minutes(shape, context)


def ha_restart_minutes(shape: Shape, context: Context) -> BoundFormula:
    """Return the duration of an HA restart [minutes]: detection, lock release and batched guest starts.

    The failed node is assumed to be the HA master, whose successor restarts the fence delay.

    References
    ----------
    Proxmox VE Administration Guide, High Availability; pve-ha-manager (fence delay, lock lifetime, workers), and the
    expected logs of its own tests: a VM is started elsewhere after 121 to 143 s, after a master's loss 163 to 183 s.
    """
    return _bind_restart_formula(guest_start_inputs(shape, context))


def min_ha_restart_minutes() -> BoundFormula:
    """Return the duration of the shortest HA restart, that of a single guest [minutes]."""
    return _bind_restart_formula(_ONE_GUEST_INPUTS)


def guest_start_inputs(shape: Shape, context: Context) -> dict[str, tuple[int, str]]:
    """Return the inputs for the guest start time: HA guests, and total, failed and surviving nodes."""
    return {
        "guests": (context.demand.surviving_guests, "guests"),
        "failures": (shape.failures, "nodes"),
        "nodes": (shape.nodes, "nodes"),
        "survivors": (shape.survivors, "nodes"),
    }


def _bind_restart_formula(inputs: dict[str, tuple[int, str]]) -> BoundFormula:
    return BoundFormula(
        RESTART_FORMULA,
        {**inputs, "minute": (SECONDS_PER_MINUTE, "s")},
        release="recovery.release_s",
        master="recovery.master_s",
        rounds="recovery.rounds_s",
        start="recovery.guest_start_s",
        workers="recovery.workers",
    )
