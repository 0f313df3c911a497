"""The configurator without its window: hardware rows, tabs and main findings.

It shows ``assessment.chosen``, in a fleet one cluster of it (``PinScope``). ``HardwareEditor`` passes that hardware to
``engine/hardware_changes`` and fixes the part that the row belongs to. The search's inputs do not change, so its cached
result stays valid. It also records the change (``project/hand_changes.py``), for servers that a later choice searches.

Each ``EditState`` remembers the one before, which the opposite step returns to. Only a project without a design gets
pins from the rows. The prices of the recommendation, other standards and fixes need further assessments, which run
after the design is shown.
"""
