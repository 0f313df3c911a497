"""Change one property of concrete hardware, and only what must follow from it."""
