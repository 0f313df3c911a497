"""The Sites step: layouts, the standby site and branches, each with its price."""
