"""Assessment results prepared for display.

The comparison of options (``comparison.py``) builds the customer's offer for each column and reads its rows from those
offers. Window, PDF, workbook and terminal only format the resulting ``OptionComparison``.
"""
