"""The parts of the start page: the first launch, and the seller's desk."""
