"""Position numbers: assigned in steps of ten, and permanent once sent."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

STEP = 10


def place_numbers(keys: Sequence[str], known: Mapping[str, int], used: int = 0) -> dict[str, int]:
    """Assign a number to every position key of one heading.

    Known numbers are kept. A new key gets a number between its neighbours if one is free, otherwise one after all
    others. Numbers are never reused, not even those of removed positions.

    Parameters
    ----------
    keys
        Position keys in display order.
    known
        Numbers already sent, including those of removed positions.
    used
        The highest number ever assigned under this heading.

    Examples
    --------
    >>> place_numbers(["a", "b"], {})
    {'a': 10, 'b': 20}
    >>> place_numbers(["a", "new", "b", "last"], {"a": 10, "b": 20})
    {'a': 10, 'new': 15, 'b': 20, 'last': 30}
    """
    taken = set(known.values())
    end = max([used, *taken], default=0)
    numbers = {key: known[key] for key in keys if key in known}
    waiting: list[str] = []
    below = 0
    for key in keys:
        if key not in numbers:
            waiting.append(key)
            continue
        left = _between(waiting, below, numbers[key], taken, numbers) if numbers[key] > below else waiting
        for late in left:
            end = _behind(late, end, taken, numbers)
        below, waiting = max(below, numbers[key]), []
    for key in waiting:
        end = _behind(key, end, taken, numbers)
    return {key: numbers[key] for key in keys}


def _between(waiting: list[str], below: int, above: int, taken: set[int], numbers: dict[str, int]) -> list[str]:
    """Spread the pending keys evenly between two known numbers; return the keys if they do not fit."""
    free = [number for number in range(below + 1, above) if number not in taken]
    if len(free) < len(waiting):
        return waiting
    round_ones = [number for number in free if number % (STEP // 2) == 0]
    free = round_ones if len(round_ones) >= len(waiting) else free
    for place, key in enumerate(waiting, start=1):
        numbers[key] = free[len(free) * place // (len(waiting) + 1)]
        taken.add(numbers[key])
    return []


def _behind(key: str, end: int, taken: set[int], numbers: dict[str, int]) -> int:
    number = (end // STEP + 1) * STEP
    numbers[key] = number
    taken.add(number)
    return number
