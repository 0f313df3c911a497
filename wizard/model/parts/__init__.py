"""Hardware: the catalogue of parts, and configurations built from them.

A catalogue can hold the options of several makers. ``options_for`` (``server_options.py``) returns the part of it that
one server takes, and ``is_option_for`` is the same test for one part, which ``evaluate`` applies.
"""
