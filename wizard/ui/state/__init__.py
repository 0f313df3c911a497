"""The open project, its undo history and the services behind it.

Start with ``session.py``, which has the project and its history. Sizing, clicks, documents, navigation and currency
each have a part of their own. Every command that reads the project first passes ``gate.py``, and its documents are made
from the sizing on screen.
"""
