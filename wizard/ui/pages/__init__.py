"""One module per step. A page displays the project, edits it via the session and knows no other page."""
