"""Lists that prescribe hardware."""

from __future__ import annotations

from pathlib import Path

from tests.support.days import DAY
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.project import Project
from wizard.model.sales.offer import Offer
from wizard.offer.items.position_edits import change_terms

EMPTY = Project.model_validate({"format": "rackwright-project/1"})
PRESCRIBED = ("4 Server", "2 Prozessoren je Server", "mind. 16 Kerne je Prozessor", "mind. 512 GB RAM je Server")


def write_list(
    folder: Path, *texts: str, klass: str = "A", separator: str = ";", encoding: str = "utf-8", title: str = ""
) -> Path:
    rows = [("Nr.", "Anforderung", "Art", "Erfüllt", "Erläuterung")]
    rows += [(str(number), text, klass, "", "") for number, text in enumerate(texts, start=1)]
    path = folder / "list.csv"
    path.write_text(title + "\n".join(separator.join(row) for row in rows), encoding=encoding)
    return path


def offer_of(project: Project) -> Offer:
    bid = change_terms(project, mode="tender")
    return make_offer(bid, bundled_sizer().size(bid, DAY, depth="offered"), on=DAY)
