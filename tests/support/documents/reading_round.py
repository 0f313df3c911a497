"""Write the files of some deals into a folder, for a reading round before a release.

Every deal uses a seller's price list. Five consecutive seeds give each kind of deal once.
Run ``python -m tests.support.documents.reading_round FIRST_SEED COUNT FOLDER``.
"""

import random
import shutil
import sys
from dataclasses import asdict
from pathlib import Path

from tests.support import tutorial
from tests.support.days import DAY
from tests.support.deals import Deal
from tests.support.documents.ordinary_deals import draw_traits, ordinary_deal
from tests.support.prices.server_range import write_server_range
from tests.support.renewals import renewal_project
from wizard.cli import main as rackwright
from wizard.flow.sizing import bundled_sizer
from wizard.persistence.languages import language
from wizard.persistence.projects import write_project
from wizard.prices.search.hits import find_hits
from wizard.prices.search.picking import pick_hit
from wizard.project.examples import sample_files

DOCUMENTS = {"offer": "pdf,docx,xlsx", "bill": "pdf,xlsx", "slides": "pptx"}
MARKUP_PERCENT = 18


def _typed(seed, code, sizer):
    return ordinary_deal(seed, code, sizer), asdict(draw_traits(seed))


def _imported(seed, code, sizer):
    growth = random.Random(seed).choice((0, 5, 10))
    deal = Deal(tutorial.after_today(language(code)), sizer).answer({"workload.growth_percent_per_year": growth})
    deal.apply(tutorial.completed(deal.project, sizer, language(code)))
    return deal, {"imported": "sample-rvtools.xlsx", "growth": growth}


def _changed_by_hand(seed, code, sizer):
    deal, facts = _typed(seed, code, sizer)
    raised = ("memory_per_node", "drives_per_node")
    for pin in raised:
        deal.plus(pin)
    return deal, facts | {"raised by one step": raised}


def _with_article(seed, code, sizer):
    deal, facts = _typed(seed, code, sizer)
    cabinet, *_ = find_hits(sizer.catalogue, "rack cabinet", deal.project.offer, DAY).hits
    return deal.apply(pick_hit(deal.project, sizer.catalogue, cabinet)), facts | {"article": cabinet.description}


def _renewal(seed, code, sizer):
    # Of two such deals in a round, one also extends its cluster.
    is_alone = seed % 2 == 0
    deal = Deal(renewal_project(renewal_only=is_alone), sizer).answer({"customer.language": code})
    return deal, {"renewal": "alone" if is_alone else "with an extension"}


KINDS = (_typed, _imported, _changed_by_hand, _with_article, _renewal)


def _load_prices(kind, folder):
    """Import the seller's list for a kind of deal, and return the catalogue's path."""
    prices = folder / "prices.csv"
    if kind in (_typed, _renewal):
        write_server_range(prices)
    else:
        shutil.copy(sample_files()["sample-prices.csv"], prices)
    catalogue = folder / "catalogue.json"
    options = ["--accept", "--markup", MARKUP_PERCENT, "--currency", "EUR", "--on", DAY, "--out", catalogue]
    if rackwright(["prices", str(prices), "--bundled-catalogue", *map(str, options)]):
        raise SystemExit(f"{prices} was refused.")
    return catalogue


def write_deal(seed, folder):
    """Write a deal's description, price list, project and customer's files. Every second deal is German."""
    folder.mkdir(parents=True)
    kind = KINDS[seed % len(KINDS)]
    catalogue = _load_prices(kind, folder)
    deal, facts = kind(seed, "de" if seed % 2 else "en", bundled_sizer(catalogue))
    facts["markup on prices.csv"] = f"{MARKUP_PERCENT} %"
    description = "".join(f"{name}: {value}\n" for name, value in facts.items())
    (folder / "deal.txt").write_text(description, encoding="utf-8")
    project = folder / "deal.rackwright"
    write_project(deal.project, project)
    documents = dict(DOCUMENTS)
    if deal.project.existing.renewal_only:
        del documents["slides"]
    for document, formats in documents.items():
        options = ["--document", document, "--formats", formats, "--on", str(DAY), "--catalogue", str(catalogue)]
        if rackwright(["quote", str(project), "--out", str(folder / document), *options]):
            raise SystemExit(f"The {document} of deal {seed} was refused.")


if __name__ == "__main__":
    first, count, target = sys.argv[1:]
    for number in range(int(first), int(first) + int(count)):
        write_deal(number, Path(target) / str(number))
