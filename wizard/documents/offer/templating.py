"""Fills a partner's text with the values of an offer, in a sandbox: it comes from a file, and can say anything."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from jinja2 import StrictUndefined, TemplateError
from jinja2.exceptions import SecurityError
from jinja2.sandbox import SandboxedEnvironment

from wizard.documents.offer.brand_error import BrandError
from wizard.model.brand import BrandFile
from wizard.model.text import Text

_TEXT = 100_000


def written(file: BrandFile, values: Mapping[str, str]) -> str:
    """Return a template with these values in it.

    Raises
    ------
    BrandError
        If it is wrong, names something that does not exist, or does what a text may not.
    """
    environment = _Sandbox(undefined=StrictUndefined, autoescape=False, keep_trailing_newline=False)
    environment.globals.clear()  # a text counts and loops over nothing of its own
    try:
        template = environment.from_string(file.content.decode("utf-8"))
        written = "".join(_bounded(template.generate(**values)))
    except UnicodeDecodeError:
        raise BrandError(Text("{file}: is not UTF-8 text", file=file.name)) from None
    except BrandError:
        raise
    except (TemplateError, *_OF_A_TEMPLATE) as error:
        line = _line_of(error)
        where = file.name if line is None else f"{file.name}:{line}"
        reason = str(error.message if isinstance(error, TemplateError) else error)
        said: str | Text = reason[:300]
        if unknown := _UNDEFINED.fullmatch(reason):
            said = Text("'{name}' is undefined", name=unknown[1][:100])
        raise BrandError(Text("{file}: {reason}", file=where, reason=said), line) from error
    return written.strip()


_UNDEFINED = re.compile(r"'(.+)' is undefined", re.DOTALL)
_OF_A_TEMPLATE = (TypeError, ValueError, ArithmeticError, LookupError, AttributeError, RecursionError, MemoryError)
"""What the expressions of a text may cause."""


class _Sandbox(SandboxedEnvironment):
    """Refuses a power, which one short line can make endless."""

    intercepted_binops = frozenset({"**"})

    def call_binop(self, context: Any, operator: str, left: Any, right: Any) -> Any:
        raise SecurityError("** is not allowed in a text")


def _line_of(error: BaseException) -> int | None:
    """Return the line of the template at fault: its compiler says it, and Jinja rewrites the frames of what it runs."""
    line: int | None = getattr(error, "lineno", None)
    frame = error.__traceback__
    while frame is not None:
        if frame.tb_frame.f_code.co_filename == "<template>":
            line = frame.tb_lineno
        frame = frame.tb_next
    return line


def _bounded(parts: Any) -> Any:
    length = 0
    for part in parts:
        length += len(part)
        if length > _TEXT:
            raise BrandError(Text("the text is longer than {n:character|characters}", n=_TEXT))
        yield part
