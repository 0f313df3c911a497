"""Write the answers to a requirement list into the buyer's own file.

A workbook's XML is edited directly, because saving with openpyxl would lose content such as shapes. openpyxl only
parses its formulas.
"""
