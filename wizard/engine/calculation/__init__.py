"""Formulas and the ledger: every figure is computed from the formula that explains it."""
