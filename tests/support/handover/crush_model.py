"""Place a runbook's Ceph pools with the real crushtool and osdmaptool, and find the fullest OSD after a failure."""

import re
import shutil
import subprocess
from collections import Counter
from dataclasses import dataclass
from pathlib import Path

from tests.support.heavy_tools import need_tool

TIB = 2**40
DEFAULT_DEVIATION = 5
_HEAD = """tunable choose_local_tries 0
tunable choose_local_fallback_tries 0
tunable choose_total_tries 50
tunable chooseleaf_descend_once 1
tunable chooseleaf_vary_r 1
tunable chooseleaf_stable 1
tunable straw_calc_version 1
tunable allowed_bucket_algs 54
"""
_TYPES = "type 0 osd\ntype 1 host\ntype 3 rack\ntype 7 room\ntype 8 datacenter\ntype 11 root\n"


@dataclass(frozen=True)
class Osd:
    host: str
    device_class: str
    size: int


@dataclass(frozen=True)
class CephPool:
    storage: str
    placement_groups: int
    width: int
    data_chunks: int
    steps: str


def read_pools(commands, stretch_rule=""):
    """Return the pools that some commands create; of an erasure-coded storage, the one with the data."""
    replicated = re.findall(r"crush rule create-replicated (\S+) default (\S+) (\S+)", commands)
    rules = {
        name: f"step take default class {device_class}\nstep chooseleaf firstn 0 type {domain}\nstep emit"
        for name, domain, device_class in replicated
    }
    rules |= dict(re.findall(r"rule (\S+) \{.*?(step.*emit)", stretch_rule, re.DOTALL))
    pools = []
    for name, options in re.findall(r"pveceph pool create (\S+) (.*)", commands):
        option = dict(re.findall(r"--(\S+) (\S+)", options))
        groups = int(option.get("pg_num", 128))
        if coding := re.fullmatch(r"k=(\d),m=(\d),device-class=(\S+)", option.get("erasure-coding", "")):
            steps = "step set_chooseleaf_tries 5\nstep set_choose_tries 100\n"
            steps += f"step take default class {coding[3]}\nstep chooseleaf indep 0 type host\nstep emit"
            pools.append(CephPool(name, groups, int(coding[1]) + int(coding[2]), int(coding[1]), steps))
        else:
            pools.append(CephPool(name, groups, int(option["size"]), 1, rules[option["crush_rule"]]))
    return pools


def _crush_text(osds, commands, steps):
    lines = [_HEAD, *(f"device {n} osd.{n} class {osd.device_class}" for n, osd in enumerate(osds)), _TYPES]
    weights = {f"osd.{n}": osd.size / TIB for n, osd in enumerate(osds)}
    buckets = {}
    for number, osd in enumerate(osds):
        buckets.setdefault(("host", osd.host), []).append(f"osd.{number}")
    moves = {host: (kind, name) for host, kind, name in re.findall(r"crush move (\S+) (\w+)=(\S+)", commands)}
    for _, host in list(buckets):
        buckets.setdefault(moves.get(host, ("root", "default")), []).append(host)
    for kind, name in list(buckets):
        if kind not in ("host", "root"):
            buckets.setdefault(moves[name], []).append(name)
    for number, ((kind, name), items) in enumerate(buckets.items(), start=1):
        weights[name] = sum(weights[item] for item in items)
        members = "".join(f"item {item} weight {weights[item]:.4f}\n" for item in items)
        lines.append(f"{kind} {name} {{\nid -{number}\nalg straw2\nhash 0\n{members}}}")
    # osdmaptool creates only a replicated pool, which takes any rule's steps.
    return "\n".join((*lines, f"rule data {{\nid 0\ntype replicated\nmin_size 1\nmax_size 10\n{steps}\n}}\n"))


class PlacedPool:
    """One pool after the balancer has run, as Ceph's manager balances each pool on its own."""

    def __init__(self, pool, osds, commands, folder: Path):
        self._map = folder / f"{pool.storage}.map"
        crush = folder / f"{pool.storage}.crush"
        crush.with_suffix(".txt").write_text(_crush_text(osds, commands, pool.steps), encoding="utf-8")
        subprocess.run([need_tool("crushtool"), "-c", crush.with_suffix(".txt"), "-o", crush], check=True)
        slots = 1 << (len(osds) - 1).bit_length()  # the tool makes this many groups, doubled "bits" times
        bits = (pool.placement_groups // slots).bit_length() - 1
        options = f"--createsimple {slots} --pg-bits {bits} --pgp-bits {bits} --osd_pool_default_size {pool.width}"
        _osdmaptool(self._map, *options.split(), "--with-default-pool")
        _osdmaptool(self._map, "--import-crush", crush, "--mark-up-in", "--save")
        stated = re.search(r"upmap_max_deviation (\d+)", commands)
        deviation = stated[1] if stated else DEFAULT_DEVIATION
        upmap = f"--upmap-deviation {deviation} --upmap-max 100 --upmap-active --save"
        _osdmaptool(self._map, "--upmap", folder / "upmap.txt", *upmap.split())
        self._pool = pool
        classes = set(re.findall(r"step take \S+ class (\S+)", pool.steps))
        self._of_other_classes = {n for n, osd in enumerate(osds) if classes and osd.device_class not in classes}

    def shares(self, lost=()):
        """Return the share of the pool's data on each OSD, once Ceph has rebuilt that of the lost ones."""
        state = shutil.copy(self._map, self._map.with_suffix(".after"))
        save = "--import-crush", self._map.with_suffix(".crush"), "--save"  # the tool saves only with such a change
        # The tool marks out one OSD in each run, so those that the pool cannot use are left alone.
        marked = [osd for osd in lost if osd not in self._of_other_classes]
        for osd in marked[:-1]:
            _osdmaptool(state, "--mark-out", osd, *save)
        last_step = ()
        if marked:
            last_step = "--mark-out", marked[-1], "--upmap-cleanup", self._map.with_suffix(".cleanup")
        dump = _osdmaptool(state, *last_step, "--test-map-pgs-dump")
        placements = re.findall(r"^1\.\w+\s+\[([\d,]*)\]", dump, re.MULTILINE)
        assert len(placements) == self._pool.placement_groups
        counts = Counter(int(osd) for osds in placements for osd in filter(None, osds.split(",")))
        del counts[2**31 - 1]  # Ceph's mark for a chunk without a place
        assert not counts.keys() & set(lost)
        return {osd: count / len(placements) / self._pool.data_chunks for osd, count in counts.items()}


def _osdmaptool(path, *arguments):
    command = [need_tool("osdmaptool"), path, *arguments]
    return subprocess.run(list(map(str, command)), check=True, capture_output=True, encoding="utf-8").stdout
