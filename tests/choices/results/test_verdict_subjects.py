"""With existing servers, each verdict, date and warning names the design that it belongs to."""

from datetime import date

import pytest

from wizard.choices.current_setup import verdict
from wizard.choices.current_setup.upgrade_prices import with_upgrade_option
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.project import Project
from wizard.model.labels.names import TOPOLOGY_LABELS

pytestmark = pytest.mark.slow

SERVER = {
    "name": "Example server",
    "count": 3,
    "cores": 32,
    "memory": "256 GiB",
    "drives": [{"count": 4, "size": "3.84 TB", "kind": "flash"}],
    "ports": [{"count": 2, "gbps": 10}],
}
GUESTS = {"name": "Application", "count": 36, "vcpus": 3, "memory": "10 GiB", "disk": "200 GiB"}


def assess(way):
    project = Project.model_validate(
        {
            "format": "rackwright-project/1",
            "workload": {"groups": [GUESTS], "growth_percent_per_year": 20},
            "existing": {"servers": [SERVER]},
        }
    )
    return bundled_sizer().size(with_upgrade_option(project, way), date(2026, 11, 22), depth="offered")


@pytest.fixture(scope="module")
def extended():
    return assess("nodes")


def test_warning_about_three_hosts_is_not_listed_for_the_extension(extended):
    groups = {
        str(title): " ".join(str(finding.text) for finding in findings)
        for title, findings in verdict.verdict_findings(extended)
    }
    assert "reduced redundancy" in groups["Existing servers, unchanged"]
    assert "reduced redundancy" not in groups[str(extended.extension.title)]


def test_card_names_its_topology(extended):
    card = next(option for option in verdict.upgrade_options(extended) if option.chosen)
    rows = {str(name): str(value) for name, value in card.lines}
    assert rows["Topology"] == str(TOPOLOGY_LABELS[extended.chosen.topology])
