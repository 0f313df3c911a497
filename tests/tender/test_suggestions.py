"""Earlier answers are suggested with their differences, kept within limits, and can be forgotten."""

import pytest

from tests.support.engine.projects import make_project
from wizard.model.inputs.tender import Answer, EarlierAnswer, Requirement
from wizard.persistence import tender_history
from wizard.tender.answering.answers import set_bidder_answer
from wizard.tender.answering.suggestions import AnswerSuggester
from wizard.tender.service import TenderService

SERVICE = TenderService(size=None)


def answered(*texts, **fields):
    project = make_project()
    fields.setdefault("comment", "Enclosed.")
    for row, text in enumerate(texts, 1):
        project = set_bidder_answer(project, Requirement(row, "", text, "exclusion"), status="fulfilled", **fields)
    return project


def suggest(project, text, history=()):
    return AnswerSuggester(project, history).suggest(Answer(Requirement(99, "", text, "exclusion"), None))


@pytest.mark.parametrize(
    ("before", "now", "shown"),
    [
        ("Certified to ISO 9001", "The bidder is certified to ISO 27001", "numbers differ: “9001” then, “27001” now"),
        ("Response within four hours", "Response within two hours", "numbers differ: “four” then, “two” now"),
        ("Fernzugriff ist zulässig", "Fernzugriff ist nicht zulässig", "negation differs: nothing then, “nicht” now"),
        ("Licences don't expire", "Licences expire", "negation differs: “don't” then, nothing now"),
        ("Cache of the RAID controller: 2 GB", "Cache of the RAID controller: 2 TB", "“GB” → “TB”"),
        ("Warranty on site of at least 3 years", "Warranty on site of at most 3 years", "“least” → “most”"),
    ],
)
def test_differences_are_shown(before, now, shown):
    suggestion = suggest(answered(before), now)
    assert shown in " ".join(map(str, (*suggestion.warnings, *suggestion.changes)))


def test_the_same_wording_wins_and_unrelated_rows_get_nothing():
    project = answered("Certified to ISO 9001", "Certified to ISO 27001", "Certified to ISO 14001")
    same = suggest(project, "Certified to ISO 27001.")
    assert (same.earlier.answer.row, same.warnings, same.changes) == (2, (), ())
    assert suggest(project, "The bidder must be insured") is None


def test_answers_are_remembered_without_evidence_and_forgotten():
    SERVICE.remember_answers(answered("Certified to ISO 9001", comment="old"))
    SERVICE.remember_answers(answered("Certified to ISO 9001", comment="new", evidence="Annex 4"))
    (entry,) = SERVICE.earlier_answers()
    assert (entry.answer.comment, entry.answer.evidence) == ("new", None)
    assert suggest(make_project(), "ISO 9001 certified", [entry]).earlier == entry
    SERVICE.forget_answers()
    assert SERVICE.earlier_answers() == ()


def test_the_history_is_bounded_and_survives_damage(monkeypatch):
    monkeypatch.setattr(tender_history, "MAX_ANSWERS", 3)
    monkeypatch.setattr(tender_history, "MAX_HISTORY_BYTES", 1000)
    SERVICE.remember_answers(answered("a", "b"))
    SERVICE.remember_answers(answered("c", "d"))
    assert [entry.answer.requirement for entry in SERVICE.earlier_answers()] == ["c", "d", "a"]
    SERVICE.remember_answers(answered("e", "f", comment="x" * 600))
    assert len(SERVICE.earlier_answers()) == 1
    for content in ("{", "7", '[{"answer": 1}]'):
        tender_history.history_path().write_text(content, encoding="utf-8")
        assert SERVICE.earlier_answers() == ()


def test_only_the_latest_pasted_lists_are_kept():
    paths = [tender_history.store_pasted_list(f"- {n} servers") for n in range(tender_history.MAX_PASTED_LISTS + 2)]
    assert paths[-1].exists()
    assert sum(path.exists() for path in paths) == tender_history.MAX_PASTED_LISTS


@pytest.mark.parametrize(
    ("words", "is_suggested"), [("Two days on site.", True), ("At Northfield’s town hall.", False), (None, False)]
)
def test_only_words_without_the_other_buyers_name_are_suggested(words, is_suggested):
    (stored,) = answered("Training for three administrators, at least two days", comment=words).tender
    history = [EarlierAnswer(answer=stored, source="Northfield Council")]
    assert bool(suggest(make_project(), "Hands-on administrator training for four staff", history)) == is_suggested
