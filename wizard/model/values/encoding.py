"""The one place where the bytes of a user's text file become text."""

from __future__ import annotations

import codecs
import locale
import sys
from dataclasses import dataclass

_OWN_CODE_PAGE = locale.getencoding() if sys.platform == "win32" else "cp1252"
"""Excel saves CSV files in the code page of its computer."""
_ENCODINGS = ("ascii", "utf-8", "utf-16", "utf-16-le", "utf-16-be", "cp1252", _OWN_CODE_PAGE)
"""With further code pages to choose from, chardet misreads short lists in Western languages."""
_BYTE_ORDER_MARK = "\ufeff"


@dataclass(frozen=True)
class DecodedText:
    """The text of a file, and what is needed to save it in the same way."""

    text: str
    encoding: str
    byte_order_mark: str

    @property
    def code_page(self) -> str | None:
        """The name of the assumed code page, such as “Windows-1252”; None if the file is in Unicode."""
        return None if self.encoding.startswith("utf") else self.encoding.replace("cp", "Windows-")

    def encode(self, text: str, errors: str = "replace") -> bytes:
        """Return another text with the encoding and the byte order mark of this file."""
        return (self.byte_order_mark + text).encode(self.encoding, errors)


def decode(content: bytes, errors: str = "replace") -> DecodedText:
    """Decode a file in UTF-8, UTF-16, Windows-1252 or, on Windows, the computer's own code page.

    Raises
    ------
    UnicodeError
        If the content is not text.
    """
    import chardet  # Most commands read no such file, and start faster without it.

    # The first umlaut may be in the last row, so the whole file is examined.
    result = chardet.detect(content, include_encodings=_ENCODINGS, max_bytes=len(content) + 1, compat_names=False)
    encoding = result["encoding"]
    if encoding is None:
        raise UnicodeError("the content is not text")
    if encoding == "ascii":
        encoding = "utf-8"  # Text that is added to the file may need more than ASCII.
    if encoding == "utf-16":
        # This codec would write the machine's byte order instead of the file's.
        encoding = "utf-16-be" if content.startswith(codecs.BOM_UTF16_BE) else "utf-16-le"
    text = content.decode(encoding, errors)
    mark = _BYTE_ORDER_MARK if text.startswith(_BYTE_ORDER_MARK) else ""
    return DecodedText(text.removeprefix(mark), encoding, mark)
