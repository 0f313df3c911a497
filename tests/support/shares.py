"""Folders that behave like an office's shares: they refuse access, hang, or cannot set permissions."""

import ctypes
import errno
import io
import os
import sys
import threading
from contextlib import contextmanager

import pytest

_CAPABILITY_VERSION = 0x20080522
_IGNORES_PERMISSIONS = 0b110  # CAP_DAC_OVERRIDE and CAP_DAC_READ_SEARCH


@contextmanager
def bound_by_permissions():
    """Make root obey file modes like an ordinary user, in this thread and those that it starts."""
    if os.geteuid() != 0:
        yield
        return
    if sys.platform != "linux":
        pytest.skip("root is never refused")
    libc = ctypes.CDLL(None, use_errno=True)
    header = (ctypes.c_uint32 * 2)(_CAPABILITY_VERSION, 0)
    capabilities = (ctypes.c_uint32 * 6)()
    assert libc.capget(header, capabilities) == 0
    effective = capabilities[0]
    capabilities[0] &= ~_IGNORES_PERMISSIONS
    assert libc.capset(header, capabilities) == 0
    try:
        yield
    finally:
        capabilities[0] = effective
        assert libc.capset(header, capabilities) == 0


@contextmanager
def refusing(folder):
    """Take all permissions from a folder."""
    folder.chmod(0)
    try:
        yield
    finally:
        folder.chmod(0o700)


@contextmanager
def hanging(folder):
    """Hold every background access to a folder until the block ends; yield the paths that the main thread touched."""
    touched = []
    answers = threading.Event()

    def delayed(function):
        def call(path=".", *arguments, **options):
            if isinstance(path, str | os.PathLike) and os.fspath(path).startswith(str(folder)):
                if threading.current_thread() is threading.main_thread():
                    touched.append(os.fspath(path))
                else:
                    answers.wait()
            return function(path, *arguments, **options)

        return call

    with pytest.MonkeyPatch.context() as patch:
        for module, name in ((os, "stat"), (os, "lstat"), (os, "scandir"), (io, "open")):
            patch.setattr(module, name, delayed(getattr(module, name)))
        try:
            yield touched
        finally:
            answers.set()


def remove_permission_support(monkeypatch):
    """Answer like a share that GNOME's file manager has opened."""

    def refuse(*_arguments, **_options):
        raise OSError(errno.EOPNOTSUPP, os.strerror(errno.EOPNOTSUPP))

    for name in ("chmod", "fchmod", "chown", "fchown", "getxattr", "setxattr", "removexattr"):
        monkeypatch.setattr(os, name, refuse, raising=False)
