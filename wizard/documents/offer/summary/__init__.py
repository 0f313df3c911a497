"""What a reader must know first: the proposal, its key facts and its conditions."""
