"""The script that backs up a node's configuration, with a real database and a recording backup client."""

import os
import sqlite3
import subprocess
from contextlib import closing

import pytest

from tests.support.handover.designs import cached_plan, handover_files, runbook_commands
from wizard.handover.documents.steps import template_lines

STORAGES = """pbs: other
\tserver 192.0.2.9
\tnamespace wrong

pbs: pbs1
\tdatastore store1
\tserver 192.0.2.1
\tfingerprint aa:bb
\tnamespace pve
\tusername pve-store1@pbs!api

dir: local
\tpath /var/lib/vz
"""
CLIENT = """#!/bin/bash
echo "$PBS_REPOSITORY $PBS_FINGERPRINT $PBS_PASSWORD_FILE $*" >> "$LOG"
[[ $1 != key ]] || echo "key $RANDOM$RANDOM" > "$3"
[[ $1 != backup ]] || cp "${4#*:}/config.db" "$LOG.db"
echo "client output"
exit "${STATUS:-0}"
"""
SQLITE = """#!/usr/bin/env python3
import sqlite3, sys
sqlite3.connect(sys.argv[1]).backup(sqlite3.connect(sys.argv[-1].removeprefix(".backup ")))
"""


@pytest.fixture
def run(tmp_path):
    (tmp_path / "etc/pve/priv").mkdir(parents=True)
    (tmp_path / "etc/pve/storage.cfg").write_text(STORAGES, encoding="utf-8")
    script = "\n".join(template_lines("backup-host"))
    for name, text in {"backup-host": script, "proxmox-backup-client": CLIENT, "sqlite3": SQLITE}.items():
        (tmp_path / name).write_text(text, encoding="utf-8")
        (tmp_path / name).chmod(0o755)
    paths = {"ETC": "etc", "DATABASE": "config.db", "PORT_NAMES": "network", "LOG": "log"}
    env = {name: str(tmp_path / path) for name, path in paths.items()} | {"PATH": f"{tmp_path}:{os.environ['PATH']}"}

    def run_script(*arguments, **variables):
        command = [tmp_path / "backup-host", *arguments]
        return subprocess.run(command, env=env | variables, capture_output=True, encoding="utf-8", check=False)

    with closing(sqlite3.connect(tmp_path / "config.db")) as database:
        database.executescript("pragma journal_mode=wal; create table tree(name); insert into tree values ('vm');")
        yield run_script


@pytest.mark.posix
def test_a_backup_is_silent_encrypted_and_has_the_open_database(run, tmp_path):
    run("create-key")
    result = run("backup", "pbs1")
    assert (result.returncode, result.stdout, result.stderr) == (0, "", "")
    call = (tmp_path / "log").read_text(encoding="utf-8").splitlines()[-1]
    etc = tmp_path / "etc"
    assert call.startswith(f"pve-store1@pbs!api@192.0.2.1:8007:store1 aa:bb {etc}/pve/priv/storage/pbs1.pw backup")
    assert f"etc.pxar:{etc} pve.pxar:{etc}/pve " in call
    assert call.endswith(f"--keyfile {etc}/pve/priv/host-backup.key --ns pve")
    with closing(sqlite3.connect(tmp_path / "log.db")) as copy:
        assert copy.execute("select name from tree").fetchall() == [("vm",)]


@pytest.mark.posix
def test_the_key_is_never_replaced(run, tmp_path):
    key = tmp_path / "etc/pve/priv/host-backup.key"
    run("create-key")
    first = key.read_text(encoding="utf-8")
    assert run("create-key").returncode == 0
    assert key.read_text(encoding="utf-8") == first


@pytest.mark.posix
def test_failures_are_reported(run, tmp_path):
    assert "no key" in run("backup", "pbs1").stderr
    run("create-key")
    assert "not a Backup Server storage" in run("backup", "local").stderr
    failed = run("backup", "pbs1", STATUS="1")
    assert (failed.returncode, failed.stderr.splitlines()[0]) == (1, "client output")
    assert run("restore", "pbs1", "host/node/time", tmp_path / "etc").returncode == 1
    assert " restore " not in (tmp_path / "log").read_text(encoding="utf-8")


@pytest.mark.slow
def test_nodes_back_up_daily_and_other_servers_are_archived():
    for machine in cached_plan("mesh").having("compute", "backup"):
        commands = runbook_commands("mesh", machine.name)
        assert ("/etc/cron.d/backup-host" in commands) == (machine.role == "compute") != ("tar -czf" in commands)
    assert "backup-host" not in handover_files("disk")
    assert "tar -czf" in runbook_commands("disk")
