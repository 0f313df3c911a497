"""The offer for some answers, made once."""

from functools import cache

from tests.support.days import DAY
from tests.support.features import SIZER
from wizard.flow.offers import make_offer
from wizard.model.inputs.project import Project


def offer_for(project):
    return _offer_for_json(project.model_dump_json())


@cache
def _offer_for_json(text):
    project = Project.model_validate_json(text)
    return make_offer(project, SIZER.size(project, DAY, depth="offered"), on=DAY)
