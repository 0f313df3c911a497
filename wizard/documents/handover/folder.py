"""Build the files of a hand-over folder, by name."""

from __future__ import annotations

import csv
import io
from collections.abc import Iterable, Iterator

from wizard.assets import Assets, folder
from wizard.documents.bill_files import csv_text
from wizard.documents.handover import configs, listings
from wizard.documents.handover.ceph import stretch_rule
from wizard.documents.handover.cluster import script
from wizard.documents.handover.runbook import cells, markdown, runbook
from wizard.documents.handover.steps import Listing
from wizard.documents.pdf.document import document_pdf
from wizard.documents.words import Voice
from wizard.model.handover import Plan
from wizard.model.text import Language


def contents(plan: Plan, language: Language) -> dict[str, bytes]:
    """Return all files, the PDF first; the same plan gives the same bytes."""
    pdf = document_pdf(runbook(plan, Voice(language, plan.offer.currency)))
    return {"runbook.pdf": pdf} | {name: text.encode() for name, text in texts(plan, language).items()}


def texts(plan: Plan, language: Language) -> dict[str, str]:
    """Return the text files, with Linux line endings on every platform."""
    return {name: "\n".join(lines) + "\n" for name, lines in _lines(plan, Voice(language, plan.offer.currency))}


def _lines(plan: Plan, voice: Voice) -> Iterator[tuple[str, Iterable[str]]]:
    yield "runbook.md", markdown(runbook(plan, voice))
    yield "hosts", (f"{one.address} {plan.fqdn(one)} {one.name}" for one in plan.machines)
    yield "inventory.ini", configs.inventory(plan)
    yield "cables.csv", _csv(listings.cables(plan, voice), voice)
    yield "subscriptions.csv", _csv(listings.subscriptions(plan), voice)
    for name in ("make-iso", "free-drives"):
        yield name, (folder(Assets.TEMPLATES) / "handover" / name).read_text(encoding="utf-8").splitlines()
    for machine in plan.having("compute", "tie-breaker", "backup", "manager"):
        yield f"machines/{machine.name}/answer.toml", configs.answer(machine, plan)
        if machine.ports:
            yield f"machines/{machine.name}/interfaces", configs.interfaces(machine)
    for cluster in plan.installations:
        home = f"clusters/{cluster.name}"
        yield f"{home}/guests.csv", _csv(listings.guests(cluster), voice)
        yield f"{home}/guests.sh", script(cluster)
        if len(cluster.members) > 1:
            yield f"{home}/corosync.conf", configs.corosync(cluster)
        if cluster.tie_breaker is not None:
            yield f"{home}/crush-rules.txt", stretch_rule(cluster)


def _csv(listing: Listing, voice: Voice) -> list[str]:
    """Return a table as CSV in the dialect of the reader's locale."""
    written = io.StringIO()
    writer = csv.writer(written, delimiter=";" if voice.language.usage.decimal == "," else ",")
    writer.writerows(map(csv_text, row) for row in cells(listing, voice))
    return f"\ufeff{written.getvalue()}".splitlines()
