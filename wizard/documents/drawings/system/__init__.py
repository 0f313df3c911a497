"""The picture of a design, which the Design step, the live panel, the failure drill and the offer share.

It reads machines and cables from the design, groups them to fit a width, and returns a scene whose devices have the
drill's keys. Its uses differ only in their level of detail.
"""
