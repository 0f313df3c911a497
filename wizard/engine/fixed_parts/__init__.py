"""Hardware that stays: fixed by hand, kept after an action, or sent. The other parts are sized around it.

One mechanism keeps hardware, whether a change by hand, a button or a sent revision asks for it:

- ``model/inputs/design_parts.py`` names the parts. ``project.automatic`` lists those of ``project.configuration`` that
  are not fixed.
- ``model/inputs/part_requirements.py`` makes a digest of each part's requirements, without budget and catalogue.
  ``project.kept_for`` stores it; a revision's is derived from its project. ``persistence/earlier_digests.py`` completes
  the digests of earlier versions.
- ``sources.py`` gives each part its hardware: fixed, else kept or sent while the digest is the same.
- If only its workload has changed, a sent or priced part starts from its hardware. ``extension.py`` adds what that
  lacks, and ``pipeline/given_parts.py`` compares the result with a new search. Nothing of this is stored.
- A server with a typed price that is sized again keeps its model, if that suffices.
- ``design.py`` puts given servers into their ``ClusterRequest``, and sizes the rest with the usual loop.
- ``project/stored_hardware.py`` alone stores and releases parts. A supplier's servers are stored as fixed ones.
- ``project.hand_changes`` records what the user changed in fixed servers. Once a choice has released them,
  ``flow/hand_changes.py`` gives these changes to the searched ones, and ``pricer_of`` stores those as fixed.
- ``choices/redesign.py`` prices a new search for the parts that are not fixed, and for servers changed by hand.

Given and searched servers are completed by the same code: ``SwitchPlanner`` chooses the switches, and
``with_third_vote`` decides on the QDevice host.
"""
