"""The sections on the requirements and on the design that meets them."""
