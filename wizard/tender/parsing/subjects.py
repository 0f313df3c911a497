"""The subjects of requirements, and the words of the vocabulary that form each."""

from __future__ import annotations

from dataclasses import dataclass

from wizard.model.inputs.tender import AmountScope


@dataclass(frozen=True, slots=True)
class SubjectRule:
    """The required and optional words that form a condition on a subject."""

    subject: str
    required: frozenset[str]
    optional: frozenset[str] = frozenset()
    units: tuple[str, ...] = ()
    amount_optional: bool = False
    """Whether the condition is valid without an amount."""
    default_scope: AmountScope | None = None
    """The scope if none is stated; for servers this is the stricter one, each server."""


def _rule(
    subject: str,
    needs: str = "",
    may: str = "",
    units: str = "",
    *,
    bare: bool = False,
    scope: AmountScope | None = None,
) -> SubjectRule:
    """Build a rule; multi-word tokens are written with ``_``."""
    return SubjectRule(
        subject,
        required=_tokens(needs or subject),
        optional=_tokens(may),
        units=tuple(units.split()),
        amount_optional=bare,
        default_scope=scope,
    )


def _tokens(words: str) -> frozenset[str]:
    return frozenset(word.replace("_", " ") for word in words.split())


def _software_rule(subject: str) -> SubjectRule:
    may = "hypervisor guests"
    if subject in _ACCESS:
        may += " administration"
    return _rule(subject, needs=subject.replace(" ", "_"), may=may, bare=True)


SOFTWARE_SUBJECTS = (
    "proxmox",
    "kvm",
    "bare metal",
    "web interface",
    "api",
    "command line",
    "directory",
    "two factors",
    "roles",
    "vlans",
    "containers",
    "templates",
    "io limits",
    "snapshots",
    "clones",
    "thin provisioning",
)
"""Features of the virtualisation software. Other products have most of them too."""
SUMMED_SUBJECTS = ("cores", "threads", "memory")
"""Subjects that buyers state either per server or for all servers together."""
_ACCESS = ("web interface", "api", "command line", "directory", "two factors", "roles")

SUBJECT_RULES = (
    *map(_software_rule, SOFTWARE_SUBJECTS),
    _rule("storage type", "storage_type", "capacity store guests", bare=True),
    _rule("replicas", may="capacity store guests data", units="count"),
    _rule("servers", units="count"),
    _rule("guests", units="count"),
    _rule("cores", may="servers", units="count", scope="each"),
    _rule("processor cores", "cores per_processor", "servers", "count", scope="each"),
    _rule("processor cores", "cores processors", "servers per_processor", "count", scope="each"),
    _rule("clock", may="servers processors per_processor", units="gigahertz", scope="each"),
    _rule("channels", may="memory servers", bare=True, scope="each"),
    _rule("threads", may="servers", units="count", scope="each"),
    _rule("processors", may="servers", units="count", bare=True, scope="each"),
    _rule("memory", may="servers store", units="bytes", bare=True, scope="each"),
    _rule("capacity", may="drives guests uncompressed", units="bytes"),
    _rule("raw", may="drives", units="bytes"),
    _rule("drives", may="servers data store", units="count", bare=True),
    _rule("boot", may="drives servers hypervisor system", units="count", bare=True, scope="each"),
    _rule("boot", "drives system", "servers", "count", bare=True, scope="each"),
    _rule("form", may="servers height", units="units", bare=True, scope="each"),
    _rule("rails", may="servers", bare=True, scope="each"),
    _rule("cords", may="servers", bare=True, scope="each"),
    _rule("warranty", may="servers equipment", units="months"),
    _rule("reuse", "reuse existing san", bare=True),
    _rule("paths", may="servers san existing", units="count", scope="each"),
    _rule("ports", may="servers", units="count", scope="each"),
    _rule("failures", may="servers survive guests", units="count", bare=True),
    _rule("failures", "spare", "failures survive guests", bare=True),
    _rule("quorum", may="servers", bare=True),
    _rule("restart", may="guests servers failures", units="seconds", bare=True),
    _rule("restart", "back", "guests failures", "seconds"),
    _rule("restart", "running_again guests", "failures", "seconds"),
    _rule("restart", "starts again", "guests servers failures", "seconds", bare=True),
    _rule("loss", may="failures guests", units="seconds"),
    _rule("move", "live_migration", "guests to_another hypervisor", bare=True),
    _rule("move", "moved", "guests to_another", bare=True),
    _rule("move", "migrated to_another", "guests", bare=True),
    _rule("drive failure", "drive_failure survive", "guests", bare=True),
    _rule("site loss", "loss site", "guests", "seconds"),
    _rule("site restart", "back site", "guests", "seconds"),
    _rule("site", "site survive", "guests", bare=True),
    _rule("backup", may="guests", bare=True),
    _rule("backup servers", "backup_servers", units="count", bare=True),
    _rule("backup space", "backup_space", units="bytes"),
    _rule("kept", may="backup", units="seconds months"),
    _rule("oldest", "oldest backup", units="seconds"),
    _rule("window", units="seconds"),
    _rule("restore one", "restore_one", units="seconds"),
    _rule("restore all", "restore_all", units="seconds"),
    _rule("tape", may="backup", units="generation", bare=True),
    _rule("elsewhere", "elsewhere backup", "copy", bare=True),
    _rule("out of reach", "out_of_reach backup", "guarded", bare=True),
    # Both are too vague for any figure to satisfy; they only produce a hint.
    _rule("restore all", "restore"),
    _rule("out of reach", "immutable"),
    _rule("power", units="watts"),
    _rule("heat", units="watts btu"),
    _rule("height", may="overall", units="units"),
    _rule("height", "overall", units="units"),
    _rule("form", "height servers", units="units", scope="each"),
    _rule("subscription", units="months", bare=True),
    _rule("support", may="equipment", units="months"),
)
