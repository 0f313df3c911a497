"""Complete hardware after a change: the nodes, pools, ports and backup that must follow."""
