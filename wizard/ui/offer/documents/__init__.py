"""The Documents tab: chooses, previews and saves a document, and settles and finalises the offer. It shows no cost."""
