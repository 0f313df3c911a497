"""Describe what is stored in project files, optionally with every sentence of the program worded differently.

Rewording needs its own process, because modules create texts on import. No translation matches a reworded template, so
the German sentences change too.
"""

import codecs
import re

from tests.support.days import DAY
from wizard.model.values.text import StoredTemplate, Text
from wizard.project.presets import load_presets


class _Reworded(str):
    __slots__ = ()


def reword_all_texts():
    create = Text.__init__

    def create_reworded(self, template, /, **values):
        if not isinstance(template, StoredTemplate | _Reworded):
            parts = re.split(r"(\{[^}|]*\}|\{\w+:\+?)", template)  # the forms of a count are words too
            parts[::2] = (codecs.encode(words, "rot13") for words in parts[::2])
            template = _Reworded("".join(parts) + "~")
        create(self, template, **values)

    Text.__init__ = create_reworded


def stored_state(project):
    """Return everything that follows from a project's stored references, without any wording."""
    from tests.support.offers.sent_examples import sizer_with_dollar_rate
    from wizard.documents.proofs.collect import collect_proofs
    from wizard.flow.offers import make_offer
    from wizard.model.inputs.revisions import is_unchanged_since_sent
    from wizard.model.inputs.tender import Answer, Requirement
    from wizard.offer.checks.accepted_warnings import acceptance_reason, warning_keys
    from wizard.offer.items.remedy_options import check_remedy_options
    from wizard.project.applications import application_size
    from wizard.project.from_totals import find_average_groups
    from wizard.tender.answering.answers import apply_bidder_answers
    from wizard.tender.answering.confirmation import design_digest

    offer = make_offer(project, sizer_with_dollar_rate().size(project, DAY, depth="offered"), on=DAY, view="internal")
    # A warning of an earlier release may be advice today.
    causes = [cause for finding in offer.sized.findings for cause in finding.causes]
    causes = [cause for cause in causes if cause.level == "warning" or acceptance_reason(project.offer, cause)]
    # A bidder confirms the words of a cited fact, so other words rightly need a new confirmation.
    uncited = [entry for entry in project.tender if not entry.copied]
    rows = [Answer(Requirement(entry.row, "", entry.requirement, "exclusion"), None) for entry in uncited]
    proofs = collect_proofs(offer)
    hardware = design_digest(offer.design)
    answers = apply_bidder_answers(rows, project, proofs, hardware)
    return {
        "is_sent": is_unchanged_since_sent(project) and not offer.draft,
        "reasons": {key: acceptance_reason(project.offer, cause) for cause in causes for key in warning_keys(cause)},
        "accepted": [entry.reason for entry in offer.accepted],
        "open": [finding.rule for finding in offer.findings],
        "exclusions": len(offer.exclusions),
        "answers": [answer.status for answer in answers],
        "linked": [proof.key for answer in answers if answer.link for proof in answer.proofs],
        "unconfirmed": sum(answer.is_unconfirmed for answer in answers),
        "proofs": [[proof.key, *sorted(proof.kinds)] for proof in proofs],
        "networks": [network.scheme for network in offer.design.networks],
        "digests": [offer.number, offer.assessment.fingerprint, hardware],
        "items": [[line.key, str(line.net)] for line in offer.lines],
        "outdated_options": [remark.key for remark in check_remedy_options(offer)],
        "site_question": [note.is_site_question for note in project.inventory.assumptions] if project.inventory else [],
        "applications": [application_size(project, app) for app in load_presets().applications],
        "has_totals": bool(find_average_groups(project)),
    }


def stored_states(path):
    """Return the state of a file as it is and, if it was sent, with the next revision started."""
    from wizard.persistence.projects import read_project

    project = read_project(path)
    reopened = [project.model_copy(update={"next_revision": "same-hardware"})] if project.revisions else []
    return [stored_state(each) for each in (project, *reopened)]


def sample_sentence():
    return str(Text("Only {n:node|nodes}", n=2))
