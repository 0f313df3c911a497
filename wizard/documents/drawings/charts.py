"""Charts of demand growth, cost breakdown and price sensitivity."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction

from wizard.documents.drawings.scene import Label, Line, Measure, Rect, Role, Scene, Shape, fit
from wizard.documents.words import Voice
from wizard.model.text import Text

_SIZE = 7.0
_PITCH = 8.0
"""Distance between the two bars of one input, whose labels may be on the same side."""
_AMOUNT = 74.0
"""Space for the amount at the end of a bar."""
_COLOURS: tuple[Role, ...] = ("accent", "blue", "amber", "violet", "slate", "red")
_DASHES: tuple[tuple[float, ...], ...] = ((), (6, 2), (2, 2), (6, 2, 1, 2), (1, 2), (9, 3))


@dataclass(frozen=True, slots=True)
class Growth:
    """A resource's demand as a share of capacity, one value per year starting today."""

    name: str
    shares: tuple[Fraction, ...]


def growth_scene(lines: Sequence[Growth], horizon: int, voice: Voice, measure: Measure, width: float = 480.0) -> Scene:
    """Draw each demand over the years, with a horizontal capacity line and a vertical planning horizon."""
    years = max((len(line.shares) for line in lines), default=1) - 1
    left, top, height = 38.0, 14.0, 120.0
    plot = width - left - 108
    highest = max([Fraction(1), *(share for line in lines for share in line.shares)])
    highest = Fraction(-(-(highest * 4).numerator // (highest * 4).denominator), 4)

    def place(year: int, share: Fraction) -> tuple[float, float]:
        return left + plot * year / max(years, 1), top + height * float(1 - share / highest)

    shapes: list[Shape] = []
    for quarter in range(int(highest * 4) + 1):
        share = Fraction(quarter, 4)
        y = place(0, share)[1]
        full = share == 1
        shapes.append(Line(((left, y), (left + plot, y)), "red" if full else "line", 1.1 if full else 0.4))
        percent = voice.say(Text("{share:percent}", share=share))
        shapes.append(Label(left - 5, y + 2.3, percent, _SIZE, "red" if full else "quiet", "regular", "end"))
    for year in range(years + 1):
        x = place(year, Fraction(0))[0]
        words = voice.say(Text("today")) if year == 0 else voice.say(Text("year {n}", n=year))
        shapes.append(Label(x, top + height + 11, words, _SIZE, "quiet", "regular", "middle"))
    x = place(horizon, Fraction(0))[0]
    shapes.append(Line(((x, top), (x, top + height)), "slate", 0.8, (3, 2)))
    shapes.append(Label(x, top - 4, voice.say(Text("end of period")), _SIZE, "slate", "semibold", "middle"))
    shapes += _curves(lines, place, left + plot + 8, 100, measure)
    return Scene(width, top + height + 17, tuple(shapes))


def _curves(lines: Sequence[Growth], place, x: float, room: float, measure: Measure) -> list[Shape]:  # type: ignore[no-untyped-def]
    """Draw the curves with a label at each end, moving labels apart where they would overlap."""
    shapes: list[Shape] = []
    ends = []
    for number, line in enumerate(lines):
        role = _COLOURS[number % len(_COLOURS)]
        points = tuple(place(year, share) for year, share in enumerate(line.shares))
        shapes.append(Line(points, role, 1.7, _DASHES[number % len(_DASHES)]))
        ends.append((points[-1][1], line.name, role))
    y = -100.0
    for wanted, name, role in sorted(ends):
        y = max(wanted + 2.3, y + 9)
        shapes.append(Label(x, y, fit(name, room, _SIZE, "semibold", measure), _SIZE, role, "semibold"))
    return shapes


def growth_title(plans_failure: bool) -> Text:
    """Return the caption of the growth chart."""
    if plans_failure:
        return Text(
            "Demand as a share of capacity, allowing for the planned failure; above 100 %, capacity is exceeded"
        )
    return Text("Demand as a share of available capacity; above 100 %, capacity is exceeded")


def growth_words(lines: Sequence[Growth], horizon: int, plans_failure: bool, voice: Voice) -> str:
    """Return the alt text of the growth chart."""
    said = "; ".join(
        voice.say(
            Text(
                "{name}: {today:percent} today, {then:percent} at the end of the planning period",
                name=line.name,
                today=line.shares[0],
                then=line.shares[min(horizon, len(line.shares) - 1)],
            )
        )
        for line in lines
    )
    title = voice.say(growth_title(plans_failure))
    return voice.say(
        Text(
            "Line chart by year: {title}. {lines}. The planning period ends with year {n}.",
            title=title,
            lines=said,
            n=horizon,
        )
    )


def cost_scene(parts: Sequence[tuple[str, Decimal]], voice: Voice, measure: Measure, width: float = 480.0) -> Scene:
    """Draw amounts as horizontal bars to scale, each labelled with its share of the total."""
    total = sum((amount for _, amount in parts), Decimal(0)) or Decimal(1)
    largest = max((amount for _, amount in parts), default=Decimal(1)) or Decimal(1)
    name_width, amount_width = 140.0, 130.0
    room = width - name_width - amount_width
    shapes: list[Shape] = []
    y = 2.0
    for name, amount in parts:
        length = max(float(amount / largest) * room, 1.0)
        words = fit(name, name_width - 8, 7.2, "regular", measure)
        shapes.append(Label(0, y + 10, words, 7.2, "ink"))
        shapes.append(Rect(name_width, y + 2, length, 10, "accent", None, 1))
        share = voice.say(Text("{share:percent}", share=Fraction(amount) / Fraction(total)))
        shapes.append(Label(width, y + 10, f"{voice.money(amount)} · {share}", 7.2, "ink", "regular", "end"))
        y += 19
    return Scene(width, y + 2, tuple(shapes))


def cost_words(parts: Sequence[tuple[str, Decimal]], voice: Voice) -> str:
    """Return the alt text of the cost breakdown chart."""
    said = "; ".join(f"{name}: {voice.money(amount)}" for name, amount in parts)
    return voice.say(Text("Bar chart of the parts of the total, to scale and in order: {parts}.", parts=said))


@dataclass(frozen=True, slots=True)
class Swing:
    """The price change for a lower and a higher input value; ``None`` where no design is possible."""

    name: str
    less: Decimal | None
    more: Decimal | None


def swing_scene(swings: Sequence[Swing], voice: Voice, measure: Measure, width: float = 480.0) -> Scene:
    """Draw a tornado chart of price changes, with savings to the left of the centre line."""
    widest = max([Decimal(1), *(abs(each) for one in swings for each in (one.less, one.more) if each is not None)])
    names, room = 150.0, (width - 150.0) / 2 - _AMOUNT
    middle = names + room + _AMOUNT
    shapes: list[Shape] = []
    y = 14.0
    shapes += _legend(((Text("lower input"), "blue"), (Text("higher input"), "accent")), voice, measure)
    shapes.append(Label(middle - 4, 8, voice.say(Text("cheaper")), _SIZE, "quiet", "semibold", "end"))
    shapes.append(Label(middle + 4, 8, voice.say(Text("more expensive")), _SIZE, "quiet", "semibold"))
    for one in swings:
        shapes.append(Label(0, y + 9.5, fit(one.name, names - 10, _SIZE, "regular", measure), _SIZE, "ink"))
        less_left, more_left = _sides(one)
        shapes += _swing(one.less, "blue", y, middle, room, widest, voice, left=less_left)
        shapes += _swing(one.more, "accent", y + _PITCH, middle, room, widest, voice, left=more_left)
        y += 2 * _PITCH + 5
    shapes.append(Line(((middle, 11), (middle, y)), "slate", 0.8))
    return Scene(width, y + 2, tuple(shapes))


def _legend(entries: Sequence[tuple[Text, Role]], voice: Voice, measure: Measure) -> list[Shape]:
    """Draw the legend of the bar colours, upper bar first."""
    shapes: list[Shape] = []
    x = 0.0
    for text, role in entries:
        words = voice.say(text)
        shapes += [Rect(x, 3, 5, 5, role, None, 0.5), Label(x + 8, 8, words, _SIZE, "quiet")]
        x += 8 + measure(words, _SIZE, "regular") + 8
    return shapes


def _sides(one: Swing) -> tuple[bool, bool]:
    """Return whether the lower and higher labels go on the left: by sign, or else opposite the other."""
    less = None if not one.less else one.less < 0
    more = None if not one.more else one.more < 0
    if less is None:
        less = True if more is None else not more
    return less, not less if more is None else more


def _swing(
    amount: Decimal | None,
    role: Role,
    y: float,
    middle: float,
    room: float,
    widest: Decimal,
    voice: Voice,
    *,
    left: bool,
) -> list[Shape]:
    words = voice.say(Text("no design")) if amount is None else change_words(amount, voice)
    length = 0.0 if amount is None else float(abs(amount) / widest) * room
    x = middle - length if left else middle
    shapes: list[Shape] = [Rect(x, y, length, 5, role, None, 0.5)] if length else []
    at = (x - 4) if left else (x + length + 4)
    return [*shapes, Label(at, y + 5.2, words, _SIZE, "quiet", "regular", "end" if left else "start")]


def change_words(amount: Decimal, voice: Voice) -> str:
    """Format a price change with its sign, or as “unchanged”."""
    if not amount:
        return voice.say(Text("unchanged"))
    return voice.money(amount, signed=True)
