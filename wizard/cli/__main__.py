"""Entry point of ``python -m wizard.cli``."""

from wizard.cli import main

if __name__ == "__main__":
    raise SystemExit(main())
