"""The priced choices of the Availability step."""
