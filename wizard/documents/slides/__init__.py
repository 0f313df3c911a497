"""The slides for the customer meeting. Only :mod:`.document` and what it imports load python-pptx."""
