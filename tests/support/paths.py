"""Folders of the checkout."""

from pathlib import Path

ROOT = Path(__file__).parents[2]
DATA = ROOT / "tests" / "data"
SUPPORT = ROOT / "tests" / "support"
DEALS = DATA / "deals"
"""Projects for tests that depend on particular answers, so that the bundled examples are free to change."""
