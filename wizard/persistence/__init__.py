"""Rackwright's own files: projects, catalogues, rulebooks and settings.

Start with ``projects.py``; ``files.py`` reads and writes for all of them. The modules named ``earlier_…`` convert what
earlier releases stored, when it is opened.

- A save replaces only the version that was read (``require_version`` in ``versions.py``).
- Before an export overwrites a file whose content differs, it keeps that file as ``.bak``. Only the handover replaces
  its own unedited files without a copy.
"""
