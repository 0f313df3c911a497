"""Answer a buyer's requirements from the design and from the bidder's own words."""
