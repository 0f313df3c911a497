"""The steps of :func:`wizard.engine.assess.assess`, one module each.

The steps are:

- Inputs (``inputs.py``, ``validation.py``): the project's rules, and its selling prices in one currency.
- Proposals (``new_hardware.py``, ``existing_servers.py``, ``record.py``): every topology, and the extensions of the
  existing servers.
- Offered hardware (``given_parts.py``, ``offered.py``): ``assessment.chosen``.
- Completion (``completion.py``): the checks of retained servers, the first limit and the cited rules.

``assessment.chosen`` is the first of these that exists: the last sent revision, while the project is unchanged; the
design around the fixed, kept and sent parts; the closest design to pins that nothing fits; the selected extension; the
recommendation.

The steps run to one of four depths, which all give the same chosen design and total:

- ``design``, for a priced choice: only the chosen design. At one site, a topology is sized only if it can beat the best
  so far (``search/contenders.py``).
- ``price``, for the window after an edit: also the recommendation beside fixed hardware.
- ``offered``, for the window at rest: also the verdict on servers that are not kept.
- ``complete``, for commands and exports: also the topologies that lose, the saving hints, and the VMs that a short
  budget covers.
"""
