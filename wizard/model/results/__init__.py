"""What the engine finds: designs with their figures and bills, and the assessment of a project.

``sizing_steps.py`` reads the table from installed to required out of a design's calculations, so a sent revision has it
too. Window, terminal, PDF and workbook only format its ``SizingTable``, and ``capacity_summary.py`` takes the rows of
page 1 from it.

A price may name its own currency. ``conversion.py`` converts the catalogue before the engine reads it, and the
rulebook's amounts in the same way; ``offer/currency.py`` converts those entered in a project. A price without a
rate gets an amount of the right magnitude, a surcharge in the search, and ``lacks_rate`` on its bill line. ``assess``
excludes every design with such a line, or raises ``MissingRateFault`` if the offer needs it.
"""
