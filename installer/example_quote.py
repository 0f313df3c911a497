"""Size the README's list and write its bill, in the user's language: the first start without a display."""

from __future__ import annotations

import io
import os
import sys
from contextlib import redirect_stderr, redirect_stdout
from pathlib import Path

from wizard import cli
from wizard.persistence.languages import LANGUAGES
from wizard.persistence.settings import read_settings

VM_LIST = "Name,Count,vCPU,RAM GB,Disk GB\nWeb,75,2,4,60\nApplications,60,4,16,200\nDatabases,15,8,32,500\n"
ANSWERS = "--sites 1 --availability lossless --budget 300000 --set backup.offsite=one-way"
PARTIES = ("--set", "customer.name=Fantasia Metal Works Ltd", "--set", "offer.vendor=Example Systems Ltd")
LOCALE_VARIABLES = ("LANGUAGE", "LC_ALL", "LC_MESSAGES", "LANG")  # in the order in which gettext reads them


def user_language() -> str:
    """Return the language of the settings, else of the terminal. Qt is not asked: its libraries may be missing."""
    locale = next(filter(None, map(os.environ.get, LOCALE_VARIABLES)), "en")
    code = read_settings().language or locale[:2]
    return code if code in LANGUAGES else "en"


def main(folder: Path) -> int:
    """Write the list, and its bill as PDF and workbook, into a folder, and return the exit status."""
    path = folder / "vms.csv"
    path.write_text(VM_LIST, encoding="utf-8")
    arguments = [str(path), *ANSWERS.split(), *PARTIES, "--language", user_language(), "--bundled-catalogue"]
    if status := cli.main(["size", *arguments, "--brief"]):
        return status
    # The notes on the list are printed above, and bootstrap.py names the files.
    with redirect_stdout(io.StringIO()), redirect_stderr(io.StringIO()) as messages:
        status = cli.main(["quote", *arguments, "--document", "bill", "--out", str(folder)])
    if status:
        print(messages.getvalue(), file=sys.stderr)
    return status


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1])))
