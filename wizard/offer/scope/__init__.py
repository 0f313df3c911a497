"""What an offer's price covers: services, scope of work and conditions."""
