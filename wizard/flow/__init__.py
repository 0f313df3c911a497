"""The wizard's steps as data, and the use cases that connect the engine to input and output."""
