"""Renders a partner's text templates in a sandbox, because template files are untrusted."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sized
from typing import Any

from jinja2 import StrictUndefined, TemplateError
from jinja2.exceptions import SecurityError
from jinja2.sandbox import SandboxedEnvironment

from wizard.documents.offer.brand_error import BrandError
from wizard.model.inputs.brand import BrandFile
from wizard.model.values.encoding import decode
from wizard.model.values.text import Text

_MAX_OUTPUT_LENGTH = 100_000
_MAX_PRODUCT_BITS = 1024


def render_template(file: BrandFile, values: Mapping[str, str]) -> str:
    """Render a template file with ``values``.

    Raises
    ------
    BrandError
        If the template is invalid, uses an unknown placeholder or performs a forbidden operation.
    """
    environment = _TemplateSandbox(undefined=StrictUndefined, autoescape=False, keep_trailing_newline=False)
    environment.globals.clear()  # No built-in globals such as ``range`` for a template to loop over.
    try:
        template = environment.from_string(decode(file.content, "strict").text)
        rendered = "".join(_limit_output(template.generate(**values)))
    except UnicodeError:
        raise BrandError(Text("{file}: is not UTF-8 text", file=file.name)) from None
    except BrandError:
        raise
    except (TemplateError, *_EXPRESSION_ERRORS) as error:
        line = _error_line(error)
        location = file.name if line is None else f"{file.name}:{line}"
        reason = str(error.message if isinstance(error, TemplateError) else error)
        message: str | Text = reason[:300]
        if unknown := _UNDEFINED_PATTERN.fullmatch(reason):
            message = Text("'{name}' is undefined", name=unknown[1][:100])
        raise BrandError(Text("{file}: {reason}", file=location, reason=message), line) from error
    return rendered.strip()


_UNDEFINED_PATTERN = re.compile(r"'(.+)' is undefined", re.DOTALL)
"""Jinja's message for an unknown placeholder, such as ``'price' is undefined``."""
_EXPRESSION_ERRORS = (TypeError, ValueError, ArithmeticError, LookupError, AttributeError, RecursionError, MemoryError)
"""Exceptions that a template's expressions can raise."""


class _TemplateSandbox(SandboxedEnvironment):
    """Rejects ``**`` and limits ``*``, with which one short line can exhaust time or memory."""

    intercepted_binops = frozenset({"**", "*"})

    def call_binop(self, context: Any, operator: str, left: Any, right: Any) -> Any:
        if operator == "**":
            raise SecurityError("** is not allowed in a text")
        for operand, factor in ((left, right), (right, left)):
            if isinstance(operand, str) and isinstance(factor, int):
                _check_length(len(operand) * factor)
            elif isinstance(operand, Sized):
                raise SecurityError("* needs two numbers, or a text and a whole number")
        product = left * right
        if isinstance(product, int) and product.bit_length() > _MAX_PRODUCT_BITS:
            raise SecurityError("the result of * is too large")
        return product


def _error_line(error: BaseException) -> int | None:
    """Return the template line of an error, from the compiler or from the traceback that Jinja rewrites."""
    line: int | None = getattr(error, "lineno", None)
    frame = error.__traceback__
    while frame is not None:
        if frame.tb_frame.f_code.co_filename == "<template>":
            line = frame.tb_lineno
        frame = frame.tb_next
    return line


def _limit_output(parts: Any) -> Any:
    length = 0
    for part in parts:
        length += len(part)
        _check_length(length)
        yield part


def _check_length(length: int) -> None:
    if length > _MAX_OUTPUT_LENGTH:
        raise BrandError(Text("the text is longer than {n:character|characters}", n=_MAX_OUTPUT_LENGTH))
