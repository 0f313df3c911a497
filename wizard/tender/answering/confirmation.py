"""Record the hardware that a manual answer was given for, so that it is confirmed again when the hardware changes.

An answer that is written in the buyer's list gets an entry in the project that holds nothing but its hardware.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterable
from hashlib import sha256
from typing import Final

from pydantic import BaseModel

from wizard.model.inputs.project import Project
from wizard.model.inputs.tender import (
    MAX_ANSWERS,
    MAX_REQUIREMENT_LENGTH,
    CopiedFigure,
    Proof,
    Requirement,
    TenderAnswer,
)
from wizard.model.parts.configuration import NO_HARDWARE, Configuration
from wizard.model.results.design import Design
from wizard.tender.answering.feature_statements import statement_facts

_DIGEST_LENGTH: Final = 16
_DECIMAL_SIZE: Final = re.compile(r" \([\d.,]+ TB\)")
"""As in “17.63 TiB (19.3 TB)”. Stored digests were taken without it."""
AWAITED_BACKUP: Final = CopiedFigure(key="backup space", digest="0" * _DIGEST_LENGTH)
"""Cites the capacity of a backup that the bid does not have yet. No value has this digest, so it must be confirmed."""


def hardware_digest(configuration: Configuration) -> str:
    """Return a digest of hardware. Prices, the order of parts and fields that have their default do not affect it."""
    return sha256(_canonical_text(configuration).encode()).hexdigest()[:_DIGEST_LENGTH]


def design_digest(design: Design | None) -> str:
    """Return the digest of a design's hardware, or that of no hardware."""
    return hardware_digest(NO_HARDWARE if design is None else design.configuration)


def record_figures(proofs: Iterable[Proof]) -> tuple[CopiedFigure, ...]:
    """Return figures with the digests of their values. Some change without the hardware, such as the retention."""
    values = {proof.key: _DECIMAL_SIZE.sub("", str(proof.value)) for proof in proofs}
    digests = {key: sha256(value.encode()).hexdigest()[:_DIGEST_LENGTH] for key, value in values.items()}
    return tuple(CopiedFigure(key=key, digest=digest) for key, digest in sorted(digests.items()))


def seen_figures(stored: TenderAnswer) -> tuple[CopiedFigure, ...]:
    """Return the copied figures that had a value when the answer was given."""
    return tuple(figure for figure in stored.copied if figure != AWAITED_BACKUP)


def copied_proofs(stored: TenderAnswer | None, proofs: Iterable[Proof]) -> tuple[Proof, ...]:
    """Return an answer's copied figures as the design has them now."""
    keys = set() if stored is None else {figure.key for figure in stored.copied}
    return tuple({proof.key: proof for proof in (*statement_facts(), *proofs) if proof.key in keys}.values())


def _canonical_text(value: object) -> str:
    if isinstance(value, BaseModel):
        # Another supplier for the same part changes no answer.
        fields = sorted(item for item in type(value).model_fields.items() if item[0] != "supplier_digest")
        stated = (
            name for name, field in fields if getattr(value, name) != field.get_default(call_default_factory=True)
        )
        return "{" + ",".join(f"{name}:{_canonical_text(getattr(value, name))}" for name in stated) + "}"
    if isinstance(value, tuple | frozenset):
        return "[" + ",".join(sorted(map(_canonical_text, value))) + "]"
    return json.dumps(str(value))


def recorded_hardware(stored: TenderAnswer | None, project: Project) -> str | None:
    """Return the digest of the hardware that an answer was given for, if it is known.

    Releases before 0.3.0 stored none; the first revision that was sent with the answer then shows it.
    """
    if stored is None or stored.hardware is not None:
        return None if stored is None else stored.hardware
    sent = (revision.configuration for revision in project.revisions if stored in revision.asked.tender)
    return next(map(hardware_digest, filter(None, sent)), None)


def needs_hardware(requirement: Requirement, stored: TenderAnswer | None) -> bool:
    """Return whether a requirement has a manual answer that no figure checks."""
    return requirement.written is not None or (stored is not None and stored.has_statement)


def record_hardware(project: Project, hardware: str, requirements: Iterable[Requirement] = ()) -> Project:
    """Record the hardware of the manual answers that have none yet, including those written in ``requirements``."""
    written = [requirement for requirement in requirements if requirement.written is not None]
    entries = [requirement.own_answer(project.tender) for requirement in written]
    added = (
        TenderAnswer.model_validate(requirement.answer_key | {"hardware": hardware})
        for requirement, entry in zip(written, entries, strict=True)
        if entry is None and len(requirement.full_text) <= MAX_REQUIREMENT_LENGTH
    )
    stored = (
        answer.model_copy(update={"hardware": hardware})
        if (answer.has_statement or answer in entries) and recorded_hardware(answer, project) is None
        else answer
        for answer in project.tender
    )
    answers = (*stored, *added)[:MAX_ANSWERS]
    return project if answers == project.tender else project.model_copy(update={"tender": answers})
