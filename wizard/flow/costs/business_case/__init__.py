"""The business case: what staying and moving cost over the same years.

Moving starts with the offer's own prices. What staying is assumed to buy as well stands on both sides. Each module
plans some of the rows; :mod:`.comparison` puts them together. The method is in ``docs/business-case.md``.
"""
