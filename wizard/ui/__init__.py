"""All of Qt: the window, its pages, models, widgets and theme. Start with ``shell/workbench.py``.

A page calculates nothing and knows no other page: it edits a part of the project through the session. Long work runs on
worker threads with cancellation checkpoints, or in the GUI thread as a generator that ``StepScheduler`` advances.

- Only complete results are shown. If one takes more than 0.2 s after an edit, a ``Dimmer`` dims the last one until the
  view has drawn the new one. A page passes each widget with sizing figures to ``dim_while_outdated``. An edit of free
  text, such as the title, dims nothing.
- A step shows its deciding fields and puts the others in a ``FoldedSection``, which names those that are set. Find and
  a step's problems unfold it. ``model/labels/field_table.py`` has each field's label, hint, unit and choices.
- Garbage is collected by a timer on the GUI thread (``runtime/responsiveness.py``): freeing a Qt object on a worker can
  crash.
- Decorate paint and layout handlers with ``@guard_exceptions``; an exception there would end the process.
- Apply the style sheet to parts of a window with ``theme.apply_style_sheet``, never to the application.
- Use ``ScrollArea`` instead of ``QScrollArea``, which a screen reader can crash.
- The start page must not import pydantic; ``shell/workbench.py`` loads after it is drawn. ``test_startup_imports.py``
  checks this.
"""
