"""What the bidder should read before confirming all answers for a changed design."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from wizard.model.inputs.project import Project
from wizard.model.inputs.tender import Answer, Proof, TenderAnswer
from wizard.model.labels.names import join_texts, name_requirements
from wizard.model.values.text import Text
from wizard.tender.answering.confirmation import copied_proofs, record_figures, seen_figures


def describe_unconfirmed(answers: Sequence[Answer], project: Project, proofs: Sequence[Proof]) -> Iterator[Text]:
    """Yield each row with a changed figure or a number in the bidder's words, and then how many others there are."""
    others = []
    for answer in answers:
        row = answer.requirement
        stored = row.own_answer(project.tender)
        reasons = [*_changed_figures(stored, proofs), *_words_with_numbers(answer, stored)]
        if reasons:
            yield Text(
                "Requirement {name}: “{text}” {reasons}",
                name=row.name,
                text=row.full_text,
                reasons=join_texts(reasons, " "),
            )
        else:
            others.append(row.name)
    if others:
        text = Text("You also confirm {n:other answer|other answers} ({rows}).")
        if len(others) == len(answers):
            text = Text("You confirm {n:answer|answers} ({rows}).")
        reason = Text("No figure cited there has changed, but Rackwright cannot check your own statements.")
        yield join_texts((text.filled(n=len(others), rows=name_requirements(others)), reason), " ")


def _changed_figures(stored: TenderAnswer | None, proofs: Sequence[Proof]) -> Iterator[Text]:
    if stored is None:
        return
    cited = copied_proofs(stored, proofs)
    changed = [proof for proof in cited if record_figures([proof])[0] not in stored.copied]
    # Earlier releases stored no value with a quoted figure, so any of those may have changed.
    changed += (proof for proof in proofs if proof.key in stored.figures)
    for proof in changed:
        if proof.is_statement:
            yield Text("A cited statement now reads: {text}", text=proof.value)
        else:
            yield Text("{name}: now {value}.", name=proof.label, value=proof.value)
    if len(cited) < len(seen_figures(stored)) or set(stored.figures) - {proof.key for proof in changed}:
        yield Text("A cited fact is no longer in the bid.")


def _words_with_numbers(answer: Answer, stored: TenderAnswer | None) -> Iterator[Text]:
    texts = [answer.own_words]
    if stored is not None and stored.value is not None:
        texts.append(stored.value)
    if (written := answer.requirement.written) is not None:
        texts += (words for field, words in written.words.items() if field in answer.kept & {"answer", "value"})
    for words in texts:
        if any(map(str.isdigit, words)):
            yield Text("You wrote: “{words}”", words=words)
