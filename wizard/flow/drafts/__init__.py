"""A draft keeps the hardware that it showed, whatever has changed around it: prices, the date or the program.

- ``record.py`` notes what a draft shows, and tells whether a design has other hardware.
- ``continuation.py`` keeps the earlier hardware after a sizing, or else returns the question that the user must answer.
- ``files.py`` does the same for a project file, for scripts.
"""
