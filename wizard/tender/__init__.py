"""Answering a buyer’s requirements and assembling the bid."""
