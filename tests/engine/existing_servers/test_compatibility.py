"""Compatibility findings for kept servers, each with a near miss. The period ends on 22 November 2029."""

import pytest

from tests.support.engine.projects import group, make_context, make_project
from tests.support.findings.existing import COMPATIBILITY_PAIRS
from wizard.engine.existing_servers.compatibility import check_compatibility
from wizard.model.inputs.project import Existing
from wizard.model.parts.servers import Server
from wizard.persistence.hardware import bundled_hardware


def compatibility_findings(new=None, version=None, topology=None, **overrides):
    defaults = {"name": "pve", "count": 3, "cores": 32, "memory": "256 GiB"}
    existing = Existing(servers=[defaults | overrides], version=version, topology=topology)
    context = make_context(make_project(workload={"groups": [group()], "years": 3}))
    findings = check_compatibility(existing, [Server(**defaults, cpu=new)] if new else [], bundled_hardware(), context)
    return {(finding.level, str(finding.text)): finding.text.template for finding in findings}


@pytest.mark.parametrize(("level", "sentence", "concerned", "other"), COMPATIBILITY_PAIRS)
def test_finding_appears_only_where_it_applies(level, sentence, concerned, other):
    findings = compatibility_findings(**concerned)
    assert (level, sentence) in findings
    assert findings[level, sentence] not in compatibility_findings(**other).values()
