"""Raw and usable capacity, before and after a failure, for each storage technology."""
