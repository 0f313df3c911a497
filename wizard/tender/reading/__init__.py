"""Reading a buyer’s list of requirements."""
