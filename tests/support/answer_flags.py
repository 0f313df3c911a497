"""Apply the answer flags of a command line to a project."""

import shlex

from tests.support.days import DAY
from tests.support.deals import SIZER
from wizard.cli import build_parser
from wizard.cli.project_input import with_answer_flags


def with_flags(project, flags):
    options = build_parser("size").parse_args(["size", "project", "--on", str(DAY), *shlex.split(flags)])
    return with_answer_flags(project, options, SIZER)
