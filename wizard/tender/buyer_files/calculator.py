"""Calculate the sums, products and roundings of a buyer's workbook.

A price may be left unknown. A result is then a constant plus a multiple of each unknown price. That multiple is what
the formula gives with 1 in the price cell, and one pass finds it for all cells at once.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence, Set
from fractions import Fraction
from typing import Final

from wizard.documents.in_place.formulas import CellRange, is_relative, parse_range
from wizard.model.values.text import Text
from wizard.tables.files.tables import Cell
from wizard.tender.buyer_files.cell_values import (
    COMPARISONS,
    Amount,
    CellId,
    CellValue,
    as_amount,
    compare,
    extreme,
    inverse,
    is_true,
    rounded,
    within_limit,
)
from wizard.tender.buyer_files.formula_tree import (
    MAX_NESTING,
    Call,
    Chain,
    ExcelError,
    FormulaNode,
    Reference,
    UnknownFormulaError,
    parse_formula,
    too_deep,
)

__all__ = ["Amount", "BuyerFormulas", "Calculator", "CellId", "CellValue"]

_MAX_STEPS: Final = 1_000_000
"""The most cells and terms that one calculation visits. A form with 2,000 positions needs about a twentieth."""
_MAX_DEPTH: Final = 3 * MAX_NESTING
"""The most levels of operators, functions and references that a result may pass through."""
_RANGE_FUNCTIONS: Final = ("SUM", "PRODUCT", "MIN", "MAX", "COUNT", "COUNTA")
_SUBTOTAL_FUNCTIONS: Final = {2: "COUNT", 3: "COUNTA", 4: "MAX", 5: "MIN", 6: "PRODUCT", 9: "SUM"}
"""The function that each first argument of SUBTOTAL selects."""
_VISIBLE_ONLY: Final = 100
"""Added to that argument, it makes SUBTOTAL skip all hidden rows, and not only the filtered ones."""
_CELL_BY_CELL: Final = ("ROUND", "ISBLANK", "ISNUMBER")
"""The functions that SUMPRODUCT applies to each cell of a range."""
_ZERO: Final = Fraction(0)


class BuyerFormulas:
    """The values and formulas of a workbook. The value of a formula's cell is its cached result."""

    def __init__(
        self,
        values: Mapping[CellId, Cell],
        formulas: Mapping[CellId, str],
        names: Mapping[str, str],
        errors: Collection[CellId] = (),
        hidden_rows: Set[tuple[str, int]] = frozenset(),
        filtered_rows: Mapping[str, Set[int]] | None = None,
    ) -> None:
        self.errors = errors
        """The cells that show an error such as #N/A."""
        self.hidden_rows = hidden_rows
        """The case-folded sheet and the number of each hidden row."""
        self._filtered_rows = filtered_rows or {}
        """The rows that a filter hides, for each sheet with a filter in use."""
        self.values = values
        self.formulas = formulas
        self.names = names
        self._trees: dict[str, FormulaNode] = {}

    def stored_value(self, cell: CellId) -> CellValue:
        """Return what a cell held when the file was saved."""
        if cell in self.errors:
            raise ExcelError(Text("uses cell {cell}, which shows an error", cell=cell.name))
        value = self.values.get(cell)
        if value is None or isinstance(value, str | bool):
            return value
        return Amount(Fraction(str(value)))

    def is_skipped(self, cell: CellId, subtotal_code: int) -> bool:
        """Return whether SUBTOTAL leaves a cell out because its row is hidden."""
        if (cell.sheet, cell.row) not in self.hidden_rows:
            return False
        if subtotal_code > _VISIBLE_ONLY or cell.row in self._filtered_rows.get(cell.sheet, ()):
            return True
        if cell.sheet in self._filtered_rows:
            reason = Text("adds the hidden row {row} only if no filter has hidden it", row=str(cell.row))
            raise UnknownFormulaError(reason)
        return False

    def tree(self, formula: str) -> FormulaNode:
        if formula not in self._trees:
            self._trees[formula] = parse_formula(formula)
        return self._trees[formula]


class Calculator:
    """Calculates a workbook with some prices filled in.

    Parameters
    ----------
    book
        The workbook.
    prices
        The entered or unknown prices; None empties a cell.
    implied
        Formulas for the cells that the buyer leaves to the bidder to calculate.
    affected
        The formulas that depend on a price. Any other keeps its cached result if it cannot be calculated.
    """

    def __init__(
        self,
        book: BuyerFormulas,
        prices: Mapping[CellId, Amount | None],
        implied: Mapping[CellId, str],
        affected: frozenset[CellId],
    ) -> None:
        self._book = book
        self._formulas = {**book.formulas, **implied}
        self._affected = affected | implied.keys()
        self._results: dict[CellId, CellValue] = dict(prices)
        self._errors: dict[CellId, UnknownFormulaError] = {}
        self._pending: set[CellId] = set()
        self._used: dict[str, list[CellId]] = {}
        self._steps = 0
        self._depth = 0

    def value(self, cell: CellId) -> CellValue:
        """Return the value of a cell, or raise an ``UnknownFormulaError``."""
        if cell in self._results:
            return self._results[cell]
        if cell in self._errors:
            raise self._errors[cell]
        if cell not in self._formulas:
            return self._book.stored_value(cell)
        if cell in self._pending:
            raise UnknownFormulaError(Text("refers to itself"))
        self._pending.add(cell)
        try:
            result = self._evaluate(self._book.tree(self._formulas[cell]), cell.sheet)
            # A formula that only repeats an empty cell shows 0, and COUNT counts it.
            self._results[cell] = Amount(_ZERO) if result is None else result
        except UnknownFormulaError as error:
            has_stored_result = cell in self._book.values or cell in self._book.errors
            if cell in self._affected or not has_stored_result:
                self._errors[cell] = error
                raise
            self._results[cell] = self._book.stored_value(cell)
        finally:
            self._pending.remove(cell)
        return self._results[cell]

    def _count_steps(self, steps: int) -> None:
        self._steps += steps
        if self._steps > _MAX_STEPS:
            raise UnknownFormulaError(Text("takes too many steps to calculate"))

    def _evaluate(self, node: FormulaNode, sheet: str) -> CellValue:
        if isinstance(node, Fraction):
            return Amount(node)
        if isinstance(node, str):
            return node
        self._count_steps(1)
        if self._depth >= _MAX_DEPTH:
            raise too_deep()
        self._depth += 1
        try:
            if isinstance(node, Call):
                return self._call(node, sheet)
            if isinstance(node, Chain):
                return self._chain(node, sheet)
            area = self._resolve(node, sheet)
            if area.size != 1:
                raise UnknownFormulaError
            return self.value(CellId(area.sheet, area.top, area.left))
        finally:
            self._depth -= 1

    def _resolve(self, reference: Reference, sheet: str) -> CellRange:
        name = self._book.names.get(reference.text.casefold(), reference.text)
        area = parse_range(name, sheet)
        is_relative_name = name != reference.text and is_relative(name)
        if area is None or "[" in area.sheet or is_relative_name:
            raise UnknownFormulaError(Text("refers to a table, a name or a file that cannot be followed"))
        return area

    def _chain(self, chain: Chain, sheet: str) -> CellValue:
        result = self._evaluate(chain.first, sheet)
        if chain.rest[0][0] in ("+", "-"):
            terms = [as_amount(result)]
            for sign, node in chain.rest:
                term = as_amount(self._evaluate(node, sheet))
                terms.append(term if sign == "+" else self._multiply(term, Amount(Fraction(-1))))
            return self._add(terms)
        for symbol, node in chain.rest:
            operand = self._evaluate(node, sheet)
            if symbol in COMPARISONS:
                result = compare(symbol, result, operand)
            else:
                factor = as_amount(operand) if symbol == "*" else inverse(as_amount(operand))
                result = self._multiply(as_amount(result), factor)
        return result

    def _call(self, call: Call, sheet: str) -> CellValue:
        name, arguments = call
        if name == "ROUND" and len(arguments) == 2:
            amount = as_amount(self._evaluate(arguments[0], sheet))
            return rounded(amount, as_amount(self._evaluate(arguments[1], sheet)))
        if name in _RANGE_FUNCTIONS:
            return self._aggregate(name, arguments, sheet)
        if name == "SUBTOTAL" and isinstance(arguments[0], Fraction):
            code = int(arguments[0])
            function = _SUBTOTAL_FUNCTIONS.get(code) or _SUBTOTAL_FUNCTIONS.get(code - _VISIBLE_ONLY)
            if function is not None:
                return self._aggregate(function, arguments[1:], sheet, code)
        if name == "SUMPRODUCT":
            return self._sum_of_products(arguments, sheet)
        if name == "COUNTBLANK" and len(arguments) == 1 and isinstance(arguments[0], Reference):
            area = self._resolve(arguments[0], sheet)
            filled = sum(self._value_or_error(cell) not in (None, "") for cell in self._cells_in(area))
            return Amount(Fraction(area.size - filled))
        return self._logical_call(call, sheet)

    def _logical_call(self, call: Call, sheet: str) -> CellValue:
        name, arguments = call
        if name == "IF" and len(arguments) in (2, 3):
            if is_true(self._evaluate(arguments[0], sheet)):
                return self._evaluate(arguments[1], sheet)
            return self._evaluate(arguments[2], sheet) if arguments[2:] else False
        if name == "IFERROR" and len(arguments) == 2:
            result = self._result_or_error(arguments[0], sheet)
            return self._evaluate(arguments[1], sheet) if isinstance(result, ExcelError) else result
        if name in ("ISBLANK", "ISNUMBER") and len(arguments) == 1:
            result = self._result_or_error(arguments[0], sheet)
            return result is None if name == "ISBLANK" else isinstance(result, Amount)
        if name in ("AND", "OR"):
            values = [self._evaluate(argument, sheet) for argument in arguments]
            conditions = [is_true(value) for value in values if value is not None]
            if not conditions:
                raise ExcelError
            return all(conditions) if name == "AND" else any(conditions)
        raise UnknownFormulaError(Text("uses the function {name}", name=name[:40]))

    def _result_or_error(self, node: FormulaNode, sheet: str) -> CellValue | ExcelError:
        try:
            return self._evaluate(node, sheet)
        except ExcelError as error:
            return error

    def _value_or_error(self, cell: CellId) -> CellValue | ExcelError:
        try:
            return self.value(cell)
        except ExcelError as error:
            return error

    def _cells_in(self, area: CellRange) -> list[CellId]:
        """Return the cells of a range that are not empty; a range may be a whole column."""
        if not self._used:
            for cell in sorted({*self._book.values, *self._book.errors, *self._formulas, *self._results}):
                self._used.setdefault(cell.sheet, []).append(cell)
        used = self._used.get(area.sheet, [])
        start = bisect_left(used, CellId(area.sheet, area.top, area.left))
        end = bisect_right(used, CellId(area.sheet, area.bottom, area.right))
        self._count_steps(end - start)
        return [cell for cell in used[start:end] if area.left <= cell.column <= area.right]

    def _aggregate(self, name: str, nodes: Sequence[FormulaNode], sheet: str, subtotal_code: int = 0) -> Amount:
        """Calculate a function of ranges. As in Excel, only COUNTA minds their texts, and no count minds an error."""
        numbers = []
        filled = 0
        for value in self._argument_values(nodes, sheet, subtotal_code):
            filled += value is not None
            if isinstance(value, Amount):
                numbers.append(value)
            elif isinstance(value, ExcelError) and name not in ("COUNT", "COUNTA"):
                raise value
        if name in ("COUNT", "COUNTA"):
            return Amount(Fraction(len(numbers) if name == "COUNT" else filled))
        if name in ("MIN", "MAX"):
            return extreme(numbers, is_highest=name == "MAX")
        return self._add(numbers) if name == "SUM" else self._product(numbers)

    def _argument_values(
        self, nodes: Sequence[FormulaNode], sheet: str, subtotal_code: int
    ) -> Iterator[CellValue | ExcelError]:
        for node in nodes:
            if isinstance(node, Reference):
                cells = self._cells_in(self._resolve(node, sheet))
                if subtotal_code:
                    cells = [cell for cell in cells if self._is_in_subtotal(cell, subtotal_code)]
                yield from map(self._value_or_error, cells)
                continue
            value = self._result_or_error(node, sheet)
            if isinstance(value, str):  # Excel skips it if IF has passed on a reference, and otherwise converts it.
                raise UnknownFormulaError(Text("calculates with a text"))
            yield as_amount(value) if isinstance(value, bool) else value

    def _is_in_subtotal(self, cell: CellId, code: int) -> bool:
        is_subtotal = "SUBTOTAL(" in self._formulas.get(cell, "").upper()
        return not is_subtotal and not self._book.is_skipped(cell, code)

    def _sum_of_products(self, nodes: Sequence[FormulaNode], sheet: str) -> Amount:
        """Calculate the arguments once for each cell of their ranges, which must have the same shape."""
        ranges = [self._ranges_in(node, sheet) for node in nodes]
        areas = {reference: area for found in ranges for reference, area in found.items()}
        shapes = {(area.bottom - area.top, area.right - area.left) for area in areas.values()}
        if areas and (len(shapes) > 1 or not all(ranges)):
            raise UnknownFormulaError
        used = {
            (cell.row - area.top, cell.column - area.left) for area in areas.values() for cell in self._cells_in(area)
        }
        products = [self._product_at(nodes, sheet, areas, offset) for offset in sorted(used)]
        # A range may be a whole column, so one of the places where all ranges are empty stands for the others.
        height, width = next(iter(shapes), (0, 0))
        if empty_count := (height + 1) * (width + 1) - len(used):
            offsets = ((down, across) for down in range(height + 1) for across in range(width + 1))
            empty = self._product_at(nodes, sheet, areas, next(offset for offset in offsets if offset not in used))
            products.append(self._multiply(empty, Amount(Fraction(empty_count))))
        return self._add(products)

    def _ranges_in(self, node: FormulaNode, sheet: str) -> dict[Reference, CellRange]:
        """Return the ranges of several cells that an argument of SUMPRODUCT takes cell by cell."""
        if isinstance(node, Reference):
            area = self._resolve(node, sheet)
            return {node: area} if area.size > 1 else {}
        operands: Sequence[FormulaNode] = ()
        if isinstance(node, Chain):
            operands = (node.first, *(operand for _, operand in node.rest))
        elif isinstance(node, Call) and node.name in _CELL_BY_CELL:
            operands = node.arguments
        return {reference: area for operand in operands for reference, area in self._ranges_in(operand, sheet).items()}

    def _product_at(
        self, nodes: Sequence[FormulaNode], sheet: str, areas: Mapping[Reference, CellRange], offset: tuple[int, int]
    ) -> Amount:
        down, across = offset
        cells = {
            reference: CellId(area.sheet, area.top + down, area.left + across) for reference, area in areas.items()
        }
        values = [self._evaluate(_with_cells(node, cells), sheet) for node in nodes]
        factors = [value for value in values if isinstance(value, Amount)]
        return self._product(factors) if len(factors) == len(values) else Amount(_ZERO)

    def _add(self, amounts: Iterable[Amount]) -> Amount:
        constant = _ZERO
        multiples: dict[CellId, Fraction] = {}
        for amount in amounts:
            self._count_steps(1 + len(amount.multiples))
            constant = within_limit(constant + amount.constant)
            for cell, multiple in amount.multiples.items():
                multiples[cell] = within_limit(multiples[cell] + multiple) if cell in multiples else multiple
        return Amount(constant, multiples)

    def _product(self, factors: Sequence[Amount]) -> Amount:
        product = Amount(Fraction(1 if factors else 0))
        for factor in factors:
            product = self._multiply(product, factor)
        return product

    def _multiply(self, left: Amount, right: Amount) -> Amount:
        if left.multiples and right.multiples:
            raise UnknownFormulaError(Text("multiplies two prices"))
        scaled, factor = (left, right.constant) if left.multiples else (right, left.constant)
        self._count_steps(len(scaled.multiples))
        multiples = {cell: within_limit(multiple * factor) for cell, multiple in scaled.multiples.items()}
        return Amount(within_limit(scaled.constant * factor), multiples)


def _with_cells(node: FormulaNode, cells: Mapping[Reference, CellId]) -> FormulaNode:
    """Return an argument of SUMPRODUCT with one cell in place of each range."""
    if isinstance(node, Reference) and node in cells:
        quoted_sheet = cells[node].sheet.replace("'", "''")
        return Reference(f"'{quoted_sheet}'!{cells[node].name}")
    if isinstance(node, Chain):
        rest = tuple((symbol, _with_cells(operand, cells)) for symbol, operand in node.rest)
        return Chain(_with_cells(node.first, cells), rest)
    if isinstance(node, Call) and node.name in _CELL_BY_CELL:
        return Call(node.name, tuple(_with_cells(argument, cells) for argument in node.arguments))
    return node
