"""Run ``ifup -a -s`` of an unpacked ifupdown2: ``unpacked_ifup.py PACKAGE FILE``.

Its settings, lock and state are stored beside the file instead of in /etc and /run. It changes nothing (``-n``) and
loads only the modules that the files need, because others inspect the host as soon as they are loaded.
"""

import runpy
import sys
from importlib import import_module
from pathlib import Path

package, file = map(Path, sys.argv[1:])
home = file.parent
sys.path[:0] = [str(package / "usr/share"), str(package / "usr/lib/python3/dist-packages")]
modules = ("link", "bond", "vlan", "bridge", "address")
(home / "addons.conf").write_text("".join(f"pre-up,{name}\n" for name in modules), encoding="utf-8")
(home / "ifupdown2.conf").write_text(f"addon_syntax_check=1\ntemplate_enable=0\nstate_dir={home}\n", encoding="utf-8")
config = import_module("ifupdown2.ifupdown.config")
config.IFUPDOWN2_CONF_PATH = str(home / "ifupdown2.conf")
config.ADDONS_CONF_PATH = str(home / "addons.conf")
import_module("ifupdown2.ifupdown.main").lockfile = str(home / "lock")
import_module("ifupdown2.ifupdown.statemanager").stateManager.state_rundir = f"{home}/"
sys.argv = ["ifup", "-a", "-s", "-n", "-i", str(file)]
runpy.run_module("ifupdown2", run_name="__main__")
