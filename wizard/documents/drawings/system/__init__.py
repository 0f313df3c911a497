"""The picture of a design, which the window and all documents share.

``contents`` reads what is shown out of the design, and ``words`` has its texts. ``one_site``, ``two_sites`` and
``small`` lay it out from the ``shapes``, and ``picture`` combines them. Devices have the keys of the failure drill.
"""
