"""Where today’s VMs run, and where Proxmox HA restarts them. Sizing, drill and handover share this model."""
