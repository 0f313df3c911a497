"""Write the files of some ordinary deals into a folder, for a reading round before a release.

Run ``python -m tests.support.documents.reading_round FIRST_SEED COUNT FOLDER``.
"""

import sys
from dataclasses import asdict
from pathlib import Path

from tests.support.days import DAY
from tests.support.documents.ordinary_deals import draw_traits, ordinary_deal
from wizard.cli import main as rackwright
from wizard.persistence.projects import write_project

DOCUMENTS = {"offer": "pdf,docx,xlsx", "bill": "pdf,xlsx", "slides": "pptx"}


def write_deal(seed, folder):
    """Write a deal's description, its project and its customer's files. Every second deal is German."""
    folder.mkdir(parents=True)
    description = "".join(f"{name}: {value}\n" for name, value in asdict(draw_traits(seed)).items())
    (folder / "deal.txt").write_text(description, encoding="utf-8")
    project = folder / "deal.rackwright"
    write_project(ordinary_deal(seed, "de" if seed % 2 else "en").project, project)
    for document, formats in DOCUMENTS.items():
        options = ["--document", document, "--formats", formats, "--on", str(DAY), "--bundled-catalogue"]
        if rackwright(["quote", str(project), "--out", str(folder / document), *options]):
            raise SystemExit(f"The {document} of deal {seed} was refused.")


if __name__ == "__main__":
    first, count, target = sys.argv[1:]
    for number in range(int(first), int(first) + int(count)):
        write_deal(number, Path(target) / str(number))
