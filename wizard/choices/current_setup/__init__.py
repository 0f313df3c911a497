"""The Current setup step: what runs now, the answers about what moves, and their effect on the price.

The import stores what each VM's name and annotation suggest, but not the annotation. ``model/imported/vm_proposals.py``
turns that and the choices into proposals, and ``source_clusters.py`` beside it proposes each cluster's target. This
package applies the answers and prices them.

A way of reusing hardware is not stored: it is read from the servers and arrays that the project keeps.
``model/results/estate.py`` sums what runs today from the project without its inventory, so that a sent revision shows
the same.
"""
