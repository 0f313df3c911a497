"""The dialogs of the "Tools" menu and their shared base classes."""
