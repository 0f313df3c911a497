"""Ask about or mark the rows and columns that have a second reading."""
