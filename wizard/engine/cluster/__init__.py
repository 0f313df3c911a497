"""A cluster's hardware and what follows from it. The subjects fill these records and read them."""
