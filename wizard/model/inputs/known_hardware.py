"""Look up server and processor properties by name; ``resources/hardware.toml`` explains the fields."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from fractions import Fraction
from functools import lru_cache
from typing import Literal

from wizard.model.parts.catalogue import Cpu
from wizard.model.parts.servers import Server
from wizard.model.values.processors import normalise_model_name

CpuVendor = Literal["AMD", "Intel"]
CPU_TYPE_PREFIX = "x86-64-v"
"""Prefix of the generic CPU types; the level follows it."""


@dataclass(frozen=True, slots=True)
class Generation:
    """A generation of processors with the same instruction set and memory type."""

    name: str
    pattern: str
    vendor: CpuVendor
    year: int
    cpu_type: str
    """Generic CPU type, such as ``x86-64-v3``. Of two types, the one that sorts first runs on both."""
    memory_type: str
    source: str
    threads_per_core: int | None = None
    most_cores: int | None = None
    family: str | None = None
    """The catalogue's name of the generation, if it has no processors of it."""
    memory_channels: int | None = None
    memory_gib: int | None = None


@dataclass(frozen=True, slots=True)
class Model:
    """Server models that accept the same parts."""

    maker: str
    names: tuple[str, ...]
    vendor: CpuVendor
    year: int
    memory_type: str
    sockets: int
    pcie_slots: int
    source: str
    memory_slots: int | None = None


@dataclass(frozen=True, slots=True)
class Hardware:
    """Reference data on server models and processor generations, looked up by name."""

    generations: tuple[Generation, ...] = ()
    models: tuple[Model, ...] = ()
    vendors: tuple[tuple[CpuVendor, str], ...] = ()
    unthreaded: str = ""
    modules: tuple[int, ...] = ()
    pcie_slots_taken: int = 0

    def __hash__(self) -> int:
        # A cheap hash: the object is part of many cache keys, and there is rarely more than one instance.
        return len(self.models)

    def generation(self, server: Server) -> Generation | None:
        """Return the generation of a server's processors."""
        return _find_generation(self, server.cpu or "")

    def model_name(self, name: str) -> str:
        """Return only the known model name contained in ``name``."""
        return _find_model(self, name)[0]

    def vendor(self, server: Server) -> CpuVendor | None:
        """Return the vendor of a server's processors."""
        if generation := self.generation(server):
            return generation.vendor
        model = _find_model(self, server.name)[1]
        cpu = normalise_model_name(server.cpu or "")
        return next(
            (vendor for vendor, pattern in self.vendors if re.search(pattern, cpu)), model.vendor if model else None
        )

    def model(self, server: Server) -> Model | None:
        """Return a server's model, unless its specified data contradicts it: a host name may match by chance."""
        model = _find_model(self, server.name)[1]
        generation = self.generation(server)
        if model is None or model.vendor != self.vendor(server) or (server.sockets or 1) > model.sockets:
            return None
        return model if generation is None or generation.memory_type == model.memory_type else None

    def completed(self, server: Server) -> Server:
        """Return the server with unset fields filled in from its model and processor names."""
        matches = [match for match in (self.model(server), self.generation(server)) if match is not None]
        if not matches:
            return server
        modules, free_slots = self._infer_memory_slots(server) or (None, None)
        derived = {
            "threads": self._infer_threads(server),
            "sockets": self._infer_sockets(server),
            "memory_type": matches[0].memory_type,
            "year": max(match.year for match in matches),
            "memory_modules": modules,
            "free_memory_slots": free_slots,
            "free_pcie_slots": self._infer_free_pcie_slots(server),
        }
        unset = {name: value for name, value in derived.items() if value is not None and getattr(server, name) is None}
        return server.model_copy(update=unset)

    def core_share(self, server: Server, cpus: Sequence[Cpu]) -> Fraction | None:
        """Return ``Cpu.core_share`` for a server: that of its processor, else the lowest of its generation."""
        if server.core_share is not None:
            return server.core_share
        name = f" {normalise_model_name(server.cpu or '')} "
        generation = self.generation(server)
        if matching_shares := [cpu.core_share for cpu in cpus if f" {normalise_model_name(cpu.name)} " in name]:
            return min(matching_shares)
        if generation is None:
            return None
        return min(
            (cpu.core_share for cpu in cpus if _find_generation(self, cpu.name) is generation), default=Fraction(1)
        )

    def _infer_memory_slots(self, server: Server) -> tuple[int, int] | None:
        """Return the fitted modules and the free slots; unless one is stated, the fullest set of identical modules."""
        model = self.model(server)
        sockets = self._infer_sockets(server)
        if model is None or model.memory_slots is None:
            return None
        cpu_counts = [sockets] if sockets else range(1, model.sockets + 1)
        totals = [model.memory_slots * cpu_count // model.sockets for cpu_count in cpu_counts]
        counts = [server.memory // size for size in self.modules if server.memory % size == 0]
        if server.memory_modules is not None:
            counts = [server.memory_modules]
        elif (free := server.free_memory_slots) is not None:
            fitting = [total - free for total in totals if total > free]
            return max(((n, free) for n in fitting), key=lambda slots: (slots[0] in counts, slots[0]), default=None)
        layouts = ((count, total - count) for total in totals for count in counts if count <= total)
        return min(layouts, key=lambda slots: (slots[1], -slots[0]), default=None)

    def _infer_free_pcie_slots(self, server: Server) -> int | None:
        model = self.model(server)
        usable_slots = model.pcie_slots * (self._infer_sockets(server) or 1) // model.sockets if model else 0
        return 1 if usable_slots > self.pcie_slots_taken else None

    def _infer_threads(self, server: Server) -> int | None:
        if self.unthreaded and re.search(self.unthreaded, normalise_model_name(server.cpu or "")):
            return server.cores
        generation = self.generation(server)
        return server.cores * generation.threads_per_core if generation and generation.threads_per_core else None

    def _infer_sockets(self, server: Server) -> int | None:
        if server.sockets:
            return server.sockets
        model = self.model(server)
        generation = self.generation(server)
        per_cpu = re.search(r"\b([1-9]\d{0,2}) core\b", normalise_model_name(server.cpu or ""))
        if per_cpu and server.cores / int(per_cpu[1]) in (1, 2):
            return server.cores // int(per_cpu[1])
        max_cores = (generation.most_cores if generation else None) or server.cores
        return model.sockets if model and server.cores > max_cores * (model.sockets - 1) else None


@lru_cache(maxsize=1024)
def _find_generation(hardware: Hardware, cpu: str) -> Generation | None:
    return next(
        (generation for generation in hardware.generations if re.search(generation.pattern, normalise_model_name(cpu))),
        None,
    )


@lru_cache(maxsize=1024)
def _find_model(hardware: Hardware, name: str) -> tuple[str, Model | None]:
    normalised = normalise_model_name(name)
    for model in hardware.models:
        for model_name in model.names:
            words = model_name.casefold().split()
            # Letters after Cisco's M5 denote the drive cage; a version suffix denotes a different model.
            suffix = r"(?:(?<=m\d)[a-z]+)?\b(?! (?:v\d|plus|xs|xd2)\b)"
            if words[0] in normalised and re.search(rf"\b{' ?'.join(words)}{suffix}", normalised):
                return model_name, model
    return "", None
