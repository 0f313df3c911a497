"""Run the ``rackwright`` command as ``python -m wizard``."""

from wizard.cli import main

if __name__ == "__main__":
    raise SystemExit(main())
