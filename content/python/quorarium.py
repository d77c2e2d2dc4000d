"""Write a node for Quorarium in Python.

Save this file as quorarium.py next to your node, and end your node with a call of `run`:

    run(messages=["Ping"], timers=["retry"], start=start,
        on_timer=on_timer, on_message=on_message, on_request=on_request)

Then test it with `quorarium test -- python3 node.py`. One process plays all nodes, so a handler
must keep everything in `node.state`, and must not use a clock, random numbers or the order of a
set. For a complete node, see `quorarium test --python-example`.
"""

from __future__ import annotations

import contextlib
import faulthandler
import inspect
import io
import json
import os
import signal
import sys
import traceback
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from types import FrameType
from typing import Any

__all__ = ["Message", "Node", "run"]

Message = dict[str, Any]

_PROTOCOL_VERSION = 1
_DEPTH_MAX = 32
# Quorarium enforces the real limits on effects. This one only ends a runaway loop.
_CALLS_MAX = 20_000
# Quorarium gives up after five seconds, so a stuck handler prints its stack just before that.
_STUCK_SECONDS = 4
_ADVICE = {
    set: "use a list",
    frozenset: "use a list",
    tuple: "use a list",
    float: "use an int, for example with //",
    bytes: "use a str",
}

_encode = json.JSONEncoder(separators=(",", ":"), ensure_ascii=False, allow_nan=False).encode


class _MisuseError(BaseException):
    """A wrong use of `node`. It is not an `Exception`, so `except Exception` cannot hide it."""


class Node:
    """One node during one step. `state` is all that it remembers, and a crash erases it."""

    __slots__ = ("_effects", "_traced_file", "id", "peers", "state")

    def __init__(self, question: dict[str, Any], traced_file: str | None = None) -> None:
        self.id: str = question["id"]
        self.peers: list[str] = question["peers"]
        self.state: dict[str, Any] = question["state"] or {}
        self._effects: list[str] = []
        self._traced_file = traced_file

    def save(self, value: object) -> None:
        """Replace the contents of the disk. Messages and replies wait until it is durable."""
        _require_plain(value, "saved")
        self._record({"do": "save", "value": value})

    def send(self, to: str, message: Message) -> None:
        """Send a copy of a message, whose "type" must be in `messages`."""
        _require_plain(message, "message")
        self._record({"do": "send", "to": to, "message": message})

    def set_timer(self, name: str, min_ms: float, max_ms: float | None = None) -> None:
        """Start or restart a timer, which fires once after a random time in this range."""
        longest = min_ms if max_ms is None else max_ms
        self._record({"do": "setTimer", "timer": name, "min": min_ms, "max": longest})

    def cancel_timer(self, name: str) -> None:
        """Stop a timer if it is running."""
        self._record({"do": "cancelTimer", "timer": name})

    def apply(self, command: str | None, *, answer: bool = False) -> None:
        """Apply the next command, or None for a no-op. With `answer`, reply to the client."""
        self._record({"do": "apply", "command": command, "answer": bool(answer)})

    def redirect(self, command: str, leader: str | None = None) -> None:
        """Tell the client to send its command to another node."""
        self._record({"do": "redirect", "command": command, "leader": leader})

    def note(self, text: object) -> None:
        """Add a sentence to the explanation of this step."""
        self._record({"do": "note", "text": str(text)})

    def _record(self, effect: dict[str, Any]) -> None:
        if len(self._effects) >= _CALLS_MAX:
            raise _MisuseError("This step has too many effects. Check for an endless loop.")
        if self._traced_file:
            effect["lines"] = _lines_on_stack(self._traced_file)
        # Serializing at once keeps later changes from reaching the message or the disk.
        self._effects.append(_encode(effect))


def _find_problem(value: Any, outer: tuple[int, ...] = ()) -> str | None:
    """Describe the first part of a value that JSON would lose or change, after its path."""
    kind = type(value)
    if value is None or kind is str or kind is bool:
        return None
    if kind is int:
        return None if abs(value) < 2**53 else " is too large; use an int below 2**53."
    if kind is not dict and kind is not list:
        advice = _ADVICE.get(kind, "use a plain dict, list, str, int, bool or None")
        return f" is of type {kind.__name__}; {advice}."
    if id(value) in outer:
        return " contains itself; remove the cycle."
    if len(outer) >= _DEPTH_MAX:
        return f" is nested more than {_DEPTH_MAX} levels deep."
    outer += (id(value),)
    for key, item in value.items() if kind is dict else enumerate(value):
        if kind is dict and type(key) is not str:
            return f" has the key {key!r}, but JSON allows only strings as keys."
        if problem := _find_problem(item, outer):
            return f"[{_encode(key)}]{problem}"
    return None


def _require_plain(value: object, name: str) -> None:
    if problem := _find_problem(value):
        raise _MisuseError(name + problem)


def _problem_of_state(state: object) -> str | None:
    if not isinstance(state, dict):
        return f"node.state must be a dict, but it is of type {type(state).__name__}."
    problem = _find_problem(state)
    return f"state{problem}" if problem else None


def _lines_on_stack(file: str) -> list[int]:
    """List the lines of a file that are running inside the current handler, innermost first."""
    lines = []
    for frame, line in traceback.walk_stack(inspect.currentframe()):
        if frame.f_code is _Program.handle.__code__:
            break
        if frame.f_code.co_filename == file:
            lines.append(line)
    return lines


def _error(message: str, line: int | None) -> str:
    return _encode({"error": {"message": message, "line": line}})


@dataclass
class _Program:
    """The learner's code. Line numbers refer to `file`."""

    file: str
    messages: Sequence[str]
    timers: Sequence[str]
    handlers: dict[str, Callable[..., object]]

    def answer(self, text: bytes) -> str:
        question = json.loads(text)
        kind = question["input"]["kind"]
        if kind == "declare":
            return self.declare()
        node = Node(question, self.file if question.get("trace") else None)
        try:
            self.handle(node, question["input"])
        except (Exception, _MisuseError) as error:
            return self.describe(error)
        if problem := _problem_of_state(node.state):
            return _error(problem, self.line_of_problem(json.loads(text), problem))
        span = self.span(self.handlers[kind]) if question.get("trace") else None
        handler = f',"handler":{_encode(span)}' if span else ""
        return f'{{"state":{_encode(node.state)},"effects":[{",".join(node._effects)}]{handler}}}'

    def declare(self) -> str:
        for handler in self.handlers.values():
            if inspect.iscoroutinefunction(handler) or inspect.isgeneratorfunction(handler):
                span = self.span(handler)
                message = "A handler must finish in one step, so it cannot be async or yield."
                return _error(message, span[0] if span else None)
        return _encode(
            {"version": _PROTOCOL_VERSION, "messages": self.messages, "timers": self.timers}
        )

    def handle(self, node: Node, given: dict[str, Any]) -> None:
        kind = given["kind"]
        if kind == "message":
            self.handlers[kind](node, given["from"], given["message"])
        else:
            field = {"start": "saved", "timer": "timer", "request": "command"}[kind]
            self.handlers[kind](node, given[field])

    def span(self, handler: Callable[..., object]) -> tuple[int, int] | None:
        """Find the first and last line of a handler."""
        code = getattr(handler, "__code__", None)
        if code is None or code.co_filename != self.file:
            return None
        return code.co_firstlineno, max(line or 0 for _, _, line in code.co_lines())

    def describe(self, error: BaseException) -> str:
        frames = traceback.extract_tb(error.__traceback__)
        frames_outside = [frame for frame in frames if frame.filename != __file__]
        lines = [frame.lineno for frame in frames if frame.filename == self.file]
        message = str(error)
        if not isinstance(error, _MisuseError):
            message = f"{type(error).__name__}: {message}".removesuffix(": ")
        if frames_outside and (last := frames_outside[-1]).filename != self.file:
            message += f" (in {os.path.basename(last.filename)}, line {last.lineno})"
        return _error(message, lines[-1] if lines else None)

    def line_of_problem(self, question: dict[str, Any], problem: str) -> int | None:
        """Run a step again, and find the line after which the state has this problem."""
        node = Node(question)
        previous: dict[FrameType | None, int] = {}
        blamed: int | None = None

        def trace(frame: FrameType, _event: str, _argument: object) -> Any:
            nonlocal blamed
            if frame.f_code.co_filename != self.file:
                return None
            if _problem_of_state(node.state) != problem:
                blamed = None
            elif blamed is None:
                blamed = previous.get(frame) or previous.get(frame.f_back)
            previous[frame] = frame.f_lineno
            return trace

        # The first run has already printed everything.
        with contextlib.redirect_stdout(io.StringIO()), contextlib.redirect_stderr(io.StringIO()):
            earlier = sys.gettrace()
            sys.settrace(trace)
            with contextlib.suppress(Exception, _MisuseError):
                self.handle(node, question["input"])
            sys.settrace(earlier)
        return blamed


def run(
    *,
    messages: Sequence[str],
    timers: Sequence[str],
    start: Callable[[Node, Any], object],
    on_timer: Callable[[Node, str], object],
    on_message: Callable[[Node, str, Message], object],
    on_request: Callable[[Node, str], object],
) -> None:
    """Answer Quorarium's questions until standard input closes.

    From this call on, `print` writes to stderr. Line numbers refer to the file that calls `run`.
    """
    program = _Program(
        sys._getframe(1).f_code.co_filename,
        messages,
        timers,
        {"start": start, "timer": on_timer, "message": on_message, "request": on_request},
    )
    with os.fdopen(os.dup(1), "wb") as answers:
        os.dup2(2, 1)
        sys.stdout.flush()
        sys.stdout = sys.stderr
        if sys.platform != "win32":
            faulthandler.register(signal.SIGALRM)
        for question in sys.stdin.buffer:
            _set_alarm(_STUCK_SECONDS)
            answer = program.answer(question)
            _set_alarm(0)
            sys.stderr.flush()
            answers.write(answer.encode(errors="replace") + b"\n")
            answers.flush()


def _set_alarm(seconds: int) -> None:
    if sys.platform != "win32":
        signal.alarm(seconds)
