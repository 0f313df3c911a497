"""The size of the benchmarks' inputs. ``--tiny`` runs each once, only to show that it still works."""

import sys

IS_TINY = "--tiny" in sys.argv


def scaled[Size](full: Size, tiny: Size) -> Size:
    """Return the size, or the number of rounds, for this run."""
    return tiny if IS_TINY else full
