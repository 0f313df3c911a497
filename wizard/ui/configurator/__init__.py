"""The widgets of the configurator, which shows and changes the offered design on one screen."""
