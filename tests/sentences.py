"""Which sentences of the code no case of a test speaks of."""

from __future__ import annotations

import ast
import inspect
import re
from collections.abc import Iterable, Iterator
from types import ModuleType


def whole_sentences(module: ModuleType) -> Iterator[str]:
    """Yield the templates of a module's texts that end with a full stop."""
    for node in ast.walk(ast.parse(inspect.getsource(module))):
        if isinstance(node, ast.Call) and getattr(node.func, "id", "") == "Text":
            words = (one.value for one in ast.walk(node.args[0]) if isinstance(one, ast.Constant))
            yield from (one for one in words if isinstance(one, str) and one.endswith("."))


def unsaid(templates: Iterable[str], written: Iterable[str]) -> list[str]:
    """Return the templates that no written sentence begins with, whatever their values."""
    said = list(written)
    return [template for template in templates if not any(_pattern(template).match(sentence) for sentence in said)]


def _pattern(template: str) -> re.Pattern[str]:
    return re.compile(".+".join(re.escape(words).replace("'", "['’]") for words in re.split(r"\{[^}]*\}", template)))
