"""Every sentence of the program is said in every language, at its place, with the same values in it."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from datetime import date
from decimal import Decimal
from pathlib import Path
from string import Formatter
from typing import Any

import pytest

from installer import translate
from wizard.model.text import ENGLISH, Text
from wizard.persistence import languages
from wizard.persistence.languages import LANGUAGES, language

_FILES = sorted(translate.LOCALE_DIR.glob("*.json"))
_WHOLE = [path for path in _FILES if path.stem in LANGUAGES]
_NAMES = ("catalogue", "countries", "sources", "templates")
"""Places of names, which are often the same."""
_SAME = {"Uplink", "Word", "ideal", "nearfull"}
"""Words that are German as well, and stand in no other sentence."""
_NOT_COUNTED = {"answers", "times"}
"""Words that stand behind a number or a name in another sense as well."""
_WORD = re.compile(r"[^\W\d_]{2,}")


@pytest.fixture(scope="module")
def places() -> dict[str, str]:
    return translate.collect_strings()


def _content(path: Path) -> dict[str, dict[str, Any]]:
    found: dict[str, dict[str, Any]] = json.loads(path.read_text(encoding="utf-8"))
    return found


def _pairs(path: Path) -> Iterator[tuple[str, str, str]]:
    """Yield place, English and translation."""
    for place, words in _content(path).items():
        if place != translate.HEADER_KEY:
            yield from ((place, english, own) for english, own in words.items())


@pytest.mark.parametrize("path", _FILES, ids=lambda path: path.name)
def test_a_file_is_as_the_command_writes_it(path: Path, places: dict[str, str]) -> None:
    renewed = translate.sync_translations(_content(path), places, complete=path in _WHOLE)
    assert translate.serialise_locale(renewed) == path.read_text(encoding="utf-8"), "run: python installer/translate.py"


@pytest.mark.parametrize("path", _FILES, ids=lambda path: path.name)
def test_nothing_is_left_to_translate(path: Path) -> None:
    assert [english for _, english, own in _pairs(path) if not own] == []


@pytest.mark.parametrize("path", _FILES, ids=lambda path: path.name)
def test_a_translation_has_the_same_values(path: Path) -> None:
    assert [english for _, english, own in _pairs(path) if _fields(english) != _fields(own)] == []


def _fields(template: str) -> set[tuple[str, str]]:
    """Return the values of a sentence and how they are written; one language may count what another only numbers."""
    return {(name, re.sub(r"number|[^+]*\|.*", "", kind)) for name, kind in _kinds(template)}


def test_german_is_not_english_by_mistake() -> None:
    pairs = list(_pairs(translate.LOCALE_DIR / "de.json"))
    german = _SAME.union(*(_words(own) for _, english, own in pairs if own != english))
    same = [english for place, english, own in pairs if own == english and place not in _NAMES]
    # A word with capitals inside, such as NFS, is a name.
    foreign = {one: {word for word in _words(one) - german if word[1:].islower()} for one in same}
    assert {one: words for one, words in foreign.items() if words} == {}


def _words(template: str) -> set[str]:
    return {word for between, *_ in Formatter().parse(template) for word in _WORD.findall(between)}


@pytest.mark.parametrize("code", LANGUAGES)
def test_one_is_not_several(code: str, places: dict[str, str]) -> None:
    words = language(code)
    counted = [kind.split("|") for one in places for _, kind in _kinds(words.translate(one)) if "|" in kind]
    several = {word for one, *_, many in counted for word in set(many.split()) - set(one.split())}
    nouns = [word for word in several - _NOT_COUNTED if word.endswith("s") or word[0].isupper()]
    wrong = re.compile(
        rf"(?<![\d.,])1 (?:(?:more|other|new|weitere|andere|neue) )?({'|'.join(map(re.escape, nouns))})\b"
    )
    said = {one: _of_one(one).render(words) for one in places}
    assert {one: text for one, text in said.items() if wrong.search(text)} == {}


def _of_one(template: str) -> Text:
    return Text.of(template, **{name: "1" if kind == "part" else 1 for name, kind in _kinds(template)})


def _kinds(template: str) -> list[tuple[str, str]]:
    return [(name, kind or "") for _, name, kind, _ in Formatter().parse(template) if name is not None]


def test_a_sentence_is_a_literal(tmp_path: Path) -> None:
    module = tmp_path / "module.py"
    module.write_text('Text("one" if n == 1 else "several")\ntr("{n} left", n=2)\n', encoding="utf-8")
    assert list(translate.extract_literals(module)) == ["one", "several", "{n} left"]
    module.write_text("Text(words)\n", encoding="utf-8")
    with pytest.raises(SyntaxError, match=r"module.py:1: words is no literal"):
        list(translate.extract_literals(module))


def test_words_stay_with_their_sentence_wherever_it_moves() -> None:
    before = {"language": {"name": "Français"}, "old": {"kept": "gardé", "gone": "parti"}}
    places = {"kept": "new", "fresh": "new", "{n} ({m})": "new"}
    assert translate.sync_translations(before, places, complete=True) == {
        "language": {"name": "Français"},
        "new": {"kept": "gardé", "fresh": ""},
    }
    assert translate.sync_translations(before, places, complete=False) == {
        "language": {"name": "Français"},
        "new": {"kept": "gardé"},
    }


def test_one_file_makes_a_language(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    months = "janvier février mars avril mai juin juillet août septembre octobre novembre décembre"
    head = {"name": "Français", "thousands": "\u202f", "decimal": ",", "forms": "[01]", "months": months}
    words = {"{n:node|nodes}": "{n:nœud|nœuds}", "until {day}": "jusqu’au {day}"}
    (tmp_path / "fr.json").write_text(json.dumps({"language": head, "here": words}), encoding="utf-8")
    monkeypatch.setattr(languages, "_LOCALE_FOLDER", tmp_path)
    assert languages._discover_languages() == {"en": "English", "fr": "Français"}
    french = language.__wrapped__("fr")  # Nothing of it is kept for other tests.
    assert french.number(Decimal("1234.5")) == "1\u202f234,5"
    assert Text("until {day}", day=date(2026, 2, 1)).render(french) == "jusqu’au 1 février 2026"
    assert [Text("{n:node|nodes}", n=n).render(french) for n in (0, 1, 2)] == ["0 nœud", "1 nœud", "2 nœuds"]
    assert Text("not translated").render(french) == "not translated"


def test_a_language_is_begun_by_the_command(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(translate, "ROOT", tmp_path)
    monkeypatch.setattr(translate, "LOCALE_DIR", tmp_path)
    monkeypatch.setattr(translate, "collect_strings", lambda: {"Nodes": "ui/panel", "Guests": "ui/panel"})
    (tmp_path / "mine.fr.json").write_text('{"Nodes": "Nœuds"}', encoding="utf-8")
    assert translate.main(["fr"]) == 0
    # What is translated stands, whatever lies beside it.
    (tmp_path / "old.fr.json").write_text('{"Nodes": "Serveurs"}', encoding="utf-8")
    capsys.readouterr()
    assert translate.main(["fr"]) == 0
    made = _content(tmp_path / "fr.json")
    assert made["ui/panel"] == {"Nodes": "Nœuds", "Guests": ""}
    assert made["language"]["name"] == ""
    assert capsys.readouterr().out == "fr.json: 1 to translate\n  ui/panel: Guests\n"
    assert [path.name for path in tmp_path.iterdir()] == ["fr.json"]


def test_languages_are_known_by_their_own_names() -> None:
    assert LANGUAGES == {"en": "English", "de": "Deutsch"}


def test_a_date_in_a_sentence_is_written_as_its_reader_writes_it() -> None:
    ended = Text("the price was valid until {until}", until=date(2026, 1, 1))
    assert ended.render() == "the price was valid until 1 January 2026"
    assert ENGLISH.day_in_figures(date(2026, 1, 31)) == "2026-01-31"
    assert ended.render(language("de")) == "der Preis galt bis 01.01.2026"
