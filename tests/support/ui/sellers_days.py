"""A seeded walk through a seller's days in the real window. Each night, one thing changes around the drafts.

The law: a draft that nobody has edited shows the hardware that it showed last. If that has a blocker, a notice says
so, and one click brings it back. The terminal gives the window's total.
"""

import json
import random
import shutil
from collections import Counter
from dataclasses import dataclass, replace
from datetime import timedelta
from decimal import Decimal
from pathlib import Path

from PySide6.QtWidgets import QPushButton

from tests.support.changing_prices import BUNDLED, renewed, with_own_prices, with_parts
from tests.support.commands import run_command
from tests.support.days import DAY
from tests.support.features import project_data
from tests.support.ui.fakes import Answers
from tests.support.ui.waiting import has_background_work, wait_while
from wizard import app
from wizard.flow.steps import StepId
from wizard.model.inputs.answers import with_answer, with_answers
from wizard.model.inputs.offer_terms import OfferCurrency
from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import Cpu, Drive, MemoryModule, Platform, Subscription, Switch
from wizard.model.values.exchange import ExchangeRate, ExchangeRates
from wizard.model.values.text import ENGLISH, Text
from wizard.offer.currency import change_currency
from wizard.offer.items.position_edits import change_terms
from wizard.persistence.catalogues import write_catalogue
from wizard.persistence.home import recovery_files, recovery_folder
from wizard.persistence.settings import update_settings
from wizard.sending.revisions import freeze_revision
from wizard.ui.files.dialogs import UnsavedChoice

KINDS = ("plain", "budget", "standby", "branches", "francs", "reused", "tender", "revision")
_FEATURES = {"standby": ["standby"], "branches": ["branches"], "reused": ["running short"]}
_NIGHTS = ("renewal", "short list", "full list", "colleague", "months", "withdrawal", "currency")
_MAIN_PARTS = (Platform, Cpu, MemoryModule, Drive, Switch, Subscription)
_COUNT = "workload.groups.0.count"


def billed_hardware(design):
    """Return the topologies and the main parts as the bill has them, which is not how the program compares them."""
    parts = design.configuration.parts()
    counts = Counter()
    for line in design.bill:
        part = parts.get(line.part)
        if isinstance(part, _MAIN_PARTS):
            counts[line.group, line.location, part.class_id or part.id] += line.quantity
    return [cluster.topology for cluster in design.configuration.clusters], counts


@dataclass
class SavedDraft:
    path: Path
    hardware: object
    recovery: Path | None


class SellersDays:
    def __init__(self, open_window, folder, seed):
        self.dice = random.Random(seed)
        self.folder = folder
        self.day = DAY
        self.catalogue = BUNDLED
        self.cause = "nothing"
        self.verdicts = Counter()
        self.answers = Answers(leaving=UnsavedChoice.DISCARD)
        services = replace(app.build_services(), today=lambda: self.day, warm_up=lambda: None)
        self.person = open_window(services, self.answers)
        self.session = self.person.session

    def walk(self, kinds, days):
        drafts = [self._begin(kind) for kind in kinds]
        for night in range(days):
            self._change_while_open(drafts[night % len(drafts)])
            drafts = [self._work_on(draft) for draft in drafts]
        assert not self.answers.reports

    # --- the nights -------------------------------------------------------------------------------------------------

    def _pass_night(self):
        dice = self.dice
        self.cause = dice.choice(_NIGHTS)
        self.day += timedelta(days=90 if self.cause == "months" else 1)
        catalogue = BUNDLED if self.cause == "colleague" and self.catalogue.currency == "EUR" else self.catalogue
        if self.cause == "renewal":
            catalogue = renewed(catalogue, dice.randint(103, 105))
        elif self.cause == "full list":
            catalogue = with_own_prices(catalogue, lambda _: dice.randint(96, 104), self.day)
        elif self.cause in ("short list", "colleague"):
            catalogue = with_own_prices(catalogue, lambda _: dice.choice((None, dice.randint(85, 130))), self.day)
        elif self.cause == "withdrawal":
            gone = {part.id for part in dice.sample(catalogue.cpus, 5) + dice.sample(catalogue.drives, 3)}
            catalogue = with_parts(catalogue, lambda part: part.model_copy(update={"available": part.id not in gone}))
        elif self.cause == "currency":
            catalogue = _in_dollars(catalogue, self.day)
        self.catalogue = catalogue
        path = self.folder / f"catalogue-{self.day}.json"
        write_catalogue(catalogue, path)
        self.session.services.preferences.get("catalogue")  # waits for the window's own write of the settings
        update_settings(lambda settings: settings.model_copy(update={"catalogue": str(path)}))
        self.session.services.own_files.catalogue.forget()
        self.session.catalogue_saved.emit("")
        self.person.wait()

    def _change_while_open(self, draft):
        """The night passes over an open draft with an edit, which the seller then takes back."""
        self._open(draft)
        if self._keep_button() is not None:
            self._click(self._keep_button())
        before_edit = self._hardware()
        self._act("more VMs")
        after_edit = self._hardware()
        self._pass_night()
        if self._check(after_edit, "while open") == "told":
            self.session.undo()
        self.session.undo()
        self.person.wait()
        self._check(before_edit, "after undo")

    # --- the days ---------------------------------------------------------------------------------------------------

    def _begin(self, kind):
        session = self.session
        project = Project.model_validate(project_data(_FEATURES.get(kind, ()), self.dice.choice((12, 20, 30, 45))))
        session.open(change_terms(project, vendor="Example Systems Ltd"), None, saved=False)
        self.person.window.show_project(StepId.WORKLOAD)
        self.person.wait()
        if kind == "francs":
            francs = OfferCurrency(code="CHF", rate=Decimal("0.94"), date=self.day)
            self._edit(change_currency(session.project, francs, "EUR"))
        elif kind == "tender":
            self._edit(change_terms(session.project, mode="tender"))
        elif kind == "revision":
            sent = replace(session.make_offer("internal"), sendable=True)
            session.freeze_revision(freeze_revision(session.project, sent, ENGLISH))
            self.person.wait()
            self._edit(with_answers(session.project, {_COUNT: session.project.workload.groups[0].count * 3 // 2}))
        if kind == "budget" or self.dice.random() < 0.3:
            self._act("budget")
        return self._leave(self.folder / f"{kind}.rackwright")

    def _work_on(self, draft):
        self._open(draft)
        if draft.recovery is None:
            is_converted = self.session.currency.conversion_note is not None
            assert is_converted or not self.session.dirty, "opening has changed the draft"
            self._check_terminal(draft.path)
        if self._check(draft.hardware, "reopened") == "told" and self.dice.random() < 0.5:
            self.session.undo()
            self.person.wait()
            self._click(self.person.found(QPushButton, "use-new-design"))
        action = self.dice.choice((None, None, "more VMs", "title", "discount", "budget"))
        if action is not None:
            self._act(action)
        return self._leave(draft.path)

    def _act(self, action):
        project = self.session.project
        before = self._hardware()
        if action == "more VMs":
            self._edit(with_answers(project, {_COUNT: project.workload.groups[0].count + self.dice.randint(1, 3)}))
        elif action == "budget":
            amount = round(int(self.session.offer_total()) * self.dice.randint(78, 102) // 100, -2)
            self._edit(with_answer(project, "budget.net", Decimal(amount)))
        elif action == "title":
            self._edit(with_answers(project, {"title": f"Platform {self.dice.random()}"}))
        else:
            self._edit(change_terms(project, discount_percent=Decimal(self.dice.randint(100, 600)) / 100))
        if action in ("title", "discount"):
            assert self._hardware() == before, f"a new {action} has changed the hardware after: {self.cause}"

    def _edit(self, project):
        self.session.end_edit()
        self.session.apply_change(project, Text("Step"))
        self.person.wait()

    def _leave(self, path):
        """Save the draft, or leave only its recovery copy, as a crash does."""
        window = self.person.window
        recovery = None
        if self.session.dirty and self.dice.random() < 0.25:
            window.autosave.save()
            assert wait_while(lambda: window.autosave._worker.busy)
            recovery = Path(shutil.copy(recovery_files()[0], path.with_suffix(".recovery")))
        elif self.session.dirty:
            self.answers.saving = path
            assert window.files.save() if self.session.path else window.files.save_as()
            self.person.wait()
        return SavedDraft(path, self._hardware(), recovery)

    def _open(self, draft):
        window = self.person.window
        if draft.recovery is None:
            content = draft.path.read_bytes()
            window.files.load_project(draft.path)
            self.person.wait()
            assert draft.path.read_bytes() == content
            return
        shutil.copy(draft.recovery, recovery_folder() / "crashed.json")
        window.workbench.recover_autosave(window.autosave.find_orphans()[0])
        self.person.wait()

    # --- the law ----------------------------------------------------------------------------------------------------

    def _hardware(self):
        assert self.session.assessment is not None, self.session.sizing.faults
        return billed_hardware(self.session.assessment.chosen)

    def _keep_button(self):
        buttons = self.person.window.findChildren(QPushButton, "keep-earlier-design")
        return next((button for button in buttons if button.isVisible()), None)

    def _click(self, button):
        button.click()
        self.person.wait()

    def _check(self, earlier, occasion):
        place = f"{self.session.path}, {occasion}, after: {self.cause}"
        button = self._keep_button()
        verdict = "same" if button is None else "told"
        if button is not None:
            assert self.session.memory.question.reason == "blocker" or self._hardware() == earlier, place
            announced = self.session.memory.question.keeping.total_net
            self._click(button)
            assert self.session.offer_total() == announced, place
            assert self._keep_button() is None, place
        assert self._hardware() == earlier, place
        self.verdicts[verdict] += 1
        return verdict

    def _check_terminal(self, path):
        assert wait_while(lambda: has_background_work(self.session))
        out = self.folder / "quote"
        shutil.rmtree(out, ignore_errors=True)
        result = run_command("quote", path, "--document", "bill", "--formats", "json", "--out", out, "--on", self.day)
        assert result.returncode == 0, result.stderr
        (bill,) = out.glob("*.json")
        total = json.loads(bill.read_bytes())["total_net"]
        assert Decimal(total) == self.session.offer_total(), f"{path} in the terminal, after: {self.cause}"
        assert ("--keep-hardware" in result.stderr) == (self._keep_button() is not None)


def _in_dollars(catalogue, day):
    """Return the catalogue of a seller who now sells in dollars, while its prices stay in euros."""
    if catalogue.currency == "USD":
        return catalogue
    rates = ExchangeRates((ExchangeRate(source="EUR", target="USD", rate=Decimal("1.1"), date=day),))
    marked = catalogue.with_each_price(lambda price: price.model_copy(update={"currency": "EUR"}))
    return marked.model_copy(update={"currency": "USD", "rates": rates})
