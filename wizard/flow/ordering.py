"""The earlier path of :class:`Order`, which scripts import to call ``write_files``."""

from wizard.flow.export_options import DEFAULT_ORDER, FileKind, Order

__all__ = ["DEFAULT_ORDER", "FileKind", "Order"]
