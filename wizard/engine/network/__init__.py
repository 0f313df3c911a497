"""Network design: ports, switches, cables and traffic."""
