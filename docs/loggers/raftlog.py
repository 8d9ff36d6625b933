"""A logger for your own Raft.

It writes what each server does into the file that the variable RAFT_TRACE names; a %p in the name becomes the number
of the process. Copy this file beside your code, and give your server this helper:

    def trace(self, what, **members):
        self.tr.write(what, role=self.role, current_term=self.current_term, voted_for=self.voted_for,
                      commit_index=self.commit_index, log=self.log, **members)

With snapshots, add snapshot_index and snapshot_term.
"""

import dataclasses
import enum
import itertools
import json
import os
import threading
import time

_PATH = os.environ.get("RAFT_TRACE", "")
_lock = threading.Lock()
_runs = itertools.count(1)
_files = {}


def trace_cluster(name, servers, **members):
    """Begins a cluster, such as the next test. servers is their number, or a list of their names."""
    _write("Cluster", {"name": name, "servers": servers, **members})


class Tracer:
    """Belongs to one run of one server. A server that starts again gets a new one."""

    def __init__(self, server):
        self._who = {"server": server, "run": next(_runs)}
        self._told = []

    def write(self, what, log=None, **members):
        """Call it when the work is done, before the lock is released or anything is awaited."""
        if _PATH and log is not None:
            entries, same = list(log), 0
            while same < min(len(entries), len(self._told)) and entries[same] == self._told[same]:
                same += 1
            if same < max(len(entries), len(self._told)):
                members.update(logFrom=same, log=entries[same:])
            self._told = entries
        _write(what, {**self._who, **members})


def _plain(value):
    if isinstance(value, enum.Enum):
        return value.name
    if value is None or isinstance(value, (bool, int, float, str)):
        return value
    if isinstance(value, dict):
        return {str(name): _plain(member) for name, member in value.items()}
    if hasattr(value, "_asdict"):
        return _plain(value._asdict())
    if dataclasses.is_dataclass(value):
        return {field.name: _plain(getattr(value, field.name)) for field in dataclasses.fields(value)}
    if isinstance(value, (list, tuple, set, frozenset)):
        return [_plain(item) for item in value]
    return _plain(vars(value)) if hasattr(value, "__dict__") else str(value)


def _write(what, members):
    if not _PATH:
        return
    path = _PATH.replace("%p", str(os.getpid()))
    with _lock:
        if path not in _files:
            _files[path] = open(path, "w", encoding="utf-8")
        line = {"atUs": time.time_ns() // 1000, "type": what, **_plain(members)}
        print(json.dumps(line), file=_files[path], flush=True)
