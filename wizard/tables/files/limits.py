"""Resource limits for imported files: far above the largest inventories seen, yet safe on a laptop."""

# The child process imports this module, so it avoids slow imports, including wizard.model.values.units.
_MIB = 1 << 20
_GIB = 1 << 30

FILE_BYTES = 512 * _MIB
"""Size of a workbook on disk."""
XLS_BYTES = 64 * _MIB
"""Size of a legacy .xls workbook, which is not compressed."""
EXPANDED_BYTES = _GIB
"""Total uncompressed size of all entries of a workbook."""
ZIP_ENTRIES = 5_000
DIRECTORY_BYTES = 2 * _MIB
"""Size of the zip directory, which is loaded whole and so is checked first."""
SHEET_CELLS = 20_000_000
"""Cells in the bounding box of a sheet's non-empty cells: calamine allocates all of them."""
SHEET_ROWS = 1 << 20
"""Excel's row limit."""
RESULT_CELLS = 20_000_000
RESULT_BYTES = 256 * _MIB
"""Total output of the child process for all sheets; the parent has no memory limit of its own."""
CHILD_MEMORY = 2 * _GIB
CHILD_SECONDS = 120
"""CPU time, not wall-clock time: the same file takes longer on a busy machine."""
CELL_CHARACTERS = 32_767
"""Excel's own limit for the text of one cell."""
PDF_PAGES = 50
PDF_CHARACTERS = 500_000
CSV_FILES = 200
CSV_BYTES = 128 * _MIB
CSV_CELLS = 10_000_000
LINE_CHARACTERS = 100_000
"""Length of a line of text: room for three full Excel cells."""
ROW_CELLS = 2_000
"""Filled cells in one row of a text table. Each of them may be compared with all known headings."""
HEADING_CHARACTERS = 1_000
"""A longer text is not searched for the words and units of a heading."""
WORD_PART_BYTES = 32 * _MIB
WORD_ELEMENTS = 1_000_000
"""Size and XML elements of the text of a Word document, which is parsed in this process: about 1,000 pages."""
TEXT_LINES = 20_000
"""Lines of a requirement list that is running text."""
PASTED_CHARACTERS = 4 * _MIB
