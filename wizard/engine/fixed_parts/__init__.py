"""Hardware that stays: fixed by hand, kept after an action, or sent. The other parts are sized around it."""
