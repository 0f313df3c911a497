"""The bill of materials of a configuration, with its price and power."""
