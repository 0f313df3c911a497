"""The offer beside something else: today's costs, other designs, the last revision."""
