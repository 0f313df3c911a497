"""The capacity bar: raw capacity broken down to usable capacity, with a mark at the demand."""

from __future__ import annotations

from wizard.documents.drawings.scene import Label, Line, Measure, Rect, Role, Scene, Shape, fit
from wizard.documents.words import Voice
from wizard.model.assessment import Storage
from wizard.model.names import POOLS
from wizard.model.text import Text

_TITLE, _BAR_TOP, _BAR, _SIZE = 12.0, 18.0, 20.0, 7.0


def capacity_scene(storage: Storage, voice: Voice, measure: Measure, width: float = 480.0) -> Scene:
    """Draw usable space, the failure and balancing reserve, and redundant copies, to scale.

    The demand mark uses the same scale and counts one copy of the data. Each pool has its own bar.
    """
    pools, shapes, bottom = _pools(storage), list[Shape](), 0.0
    for pool in pools:
        if len(pools) > 1:
            shapes.append(Label(0, bottom + _TITLE, voice.name(POOLS, pool.medium), _SIZE, "ink", "semibold"))
            bottom += _TITLE + 2
        drawn, bottom = _bar(pool, bottom, voice, measure, width)
        shapes += drawn
    return Scene(width, bottom, tuple(shapes))


def _pools(storage: Storage) -> tuple[Storage, ...]:
    return storage.pools if len(storage.pools) > 1 else (storage,)


def _bar(storage: Storage, above: float, voice: Voice, measure: Measure, width: float) -> tuple[list[Shape], float]:
    segments = capacity_segments(storage, voice)
    total = max(sum(size for _, size, _, _ in segments), storage.needed_bytes, 1)
    top = above + _BAR_TOP
    shapes: list[Shape] = [Rect(0, top, width, _BAR, "surface", None, 3)]
    x = 0.0
    for role, size, name, ink in segments:
        length = width * size / total
        shapes.append(Rect(x, top, length, _BAR, role, None, 0))
        words = f"{name} {voice.size(size)}"
        if measure(words, _SIZE, "semibold") <= length - 10:
            shapes.append(Label(x + 6, top + _BAR / 2 + 2.5, words, _SIZE, ink, "semibold"))
        x += length
    at = width * storage.needed_bytes / total
    shapes.append(Line(((at, top - 4), (at, top + _BAR + 4)), "red", 1.4))
    needed = voice.say(Text("required at the end of the planning period: {needed:size}", needed=storage.needed_bytes))
    needed = fit(needed, width, _SIZE, "semibold", measure)
    half = measure(needed, _SIZE, "semibold") / 2
    centre = min(max(at, half), width - half)
    shapes.append(Label(centre, top - 8, needed, _SIZE, "red", "semibold", "middle"))
    legend, bottom = _legend(segments, top + _BAR, width, voice, measure)
    return [*shapes, *legend], bottom


def capacity_segments(storage: Storage, voice: Voice) -> list[tuple[Role, int, str, Role]]:
    """Return each segment's fill colour, size, name and text colour. The sizes add up to the raw capacity."""
    if not storage.raw_bytes:
        return [("accent", storage.usable_bytes, voice.say(Text("usable")), "paper")]
    parts: list[tuple[Role, int, str, Role]] = [
        ("accent", storage.usable_bytes, voice.say(Text("usable")), "paper"),
        (
            "reserve",
            storage.nominal_bytes - storage.usable_bytes,
            voice.say(Text("reserve for failures and balancing")),
            "ink",
        ),
        ("copies", storage.raw_bytes - storage.nominal_bytes, voice.say(Text("replicas and parity")), "ink"),
    ]
    return [part for part in parts if part[1] > 0]


def capacity_words(storage: Storage, voice: Voice) -> str:
    """Return the alt text of the capacity bars."""
    pools = _pools(storage)
    told = [_bar_words(pool, voice) for pool in pools]
    if len(pools) == 1:
        return told[0]
    return " ".join(f"{voice.name(POOLS, pool.medium)}: {words}" for pool, words in zip(pools, told, strict=True))


def _bar_words(storage: Storage, voice: Voice) -> str:
    parts = "; ".join(f"{name}: {voice.size(size)}" for _, size, name, _ in capacity_segments(storage, voice))
    return voice.say(
        Text(
            "Storage bar, to scale, from left to right: {parts}. A marker shows the capacity required at the end of "
            "the planning period: {needed:size}.",
            parts=parts,
            needed=storage.needed_bytes,
        )
    )


def _legend(
    segments: list[tuple[Role, int, str, Role]], above: float, width: float, voice: Voice, measure: Measure
) -> tuple[list[Shape], float]:
    shapes: list[Shape] = []
    x, y = 0.0, above + 17
    for role, size, name, _ in segments:
        words = fit(f"{name}: {voice.size(size)}", width - 14, _SIZE, "regular", measure)
        needed = 13 + measure(words, _SIZE, "regular")
        if x and x + needed > width:
            x, y = 0.0, y + 12
        shapes.append(Rect(x, y - 6.5, 8, 8, role, None, 1.5))
        shapes.append(Label(x + 13, y, words, _SIZE, "quiet"))
        x += needed + 18
    return shapes, y + 5
