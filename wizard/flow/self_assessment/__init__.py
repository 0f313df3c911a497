"""The result of the self-assessment: a few designs to choose from, in plain language.

``result.py`` builds one ``SelfAssessment``, which the result page and the PDF only format. Its choices are the cards of
the Availability step, and its concessions the ways of the Budget step. ``PriceEstimate`` rounds a price without
crossing the budget, and words the verdict.
"""
