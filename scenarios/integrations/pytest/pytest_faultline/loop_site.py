"""Finds out whether an exception was raised in the body of a loop, and whether code follows that loop.

A generator cannot tell: it is closed in the same way by an exception, and by a `break` that a failure then follows.
"""

import ast
import linecache
import traceback
from types import FrameType

from .origins import is_standard, package_of

Stack = dict[FrameType, int]


def stack_of(frame: FrameType | None) -> Stack:
    """The current line of the frame and of its callers, from the innermost."""
    return dict(traceback.walk_stack(frame)) if frame else {}


def _tree_of(frame: FrameType) -> ast.Module:
    """It is empty if the source cannot be read."""
    try:
        return ast.parse("".join(linecache.getlines(frame.f_code.co_filename, frame.f_globals)))
    except SyntaxError:
        return ast.Module([], [])


def _is_in_loop(frame: FrameType, header: int, line: int) -> bool:
    return any(
        node.lineno <= header <= (node.iter.end_lineno or 0) and node.lineno <= line <= (node.body[-1].end_lineno or 0)
        for node in ast.walk(_tree_of(frame))
        if isinstance(node, (ast.For, ast.AsyncFor))
    )


def place_in_loop(error: BaseException, stack: Stack) -> tuple[str, int] | None:
    """The file and line at which the exception left the loop's body, if it did. `stack` has asked for the round."""
    lines = dict(traceback.walk_tb(error.__traceback__))
    # The innermost frames of the stack may be generators that pass the rounds on.
    for frame, header in stack.items():
        if frame in lines:
            return (frame.f_code.co_filename, lines[frame]) if _is_in_loop(frame, header, lines[frame]) else None
    return None


def _is_last(frame: FrameType, line: int) -> bool:
    """Whether the frame's function ends with the loop or call that begins at this line."""
    functions = [
        node
        for node in ast.walk(_tree_of(frame))
        if isinstance(node, (ast.FunctionDef, ast.AsyncFunctionDef)) and node.lineno <= line <= (node.end_lineno or 0)
    ]
    if not functions:
        return False
    last = functions[-1].body[-1]
    while isinstance(last, (ast.With, ast.AsyncWith)):
        last = last.body[-1]
    if isinstance(last, (ast.For, ast.AsyncFor)):
        return last.lineno <= line <= (last.iter.end_lineno or 0) and not last.orelse
    return isinstance(last, (ast.Expr, ast.Return)) and last.lineno <= line


def _is_of_runner(frame: FrameType) -> bool:
    package = package_of(frame.f_globals.get("__name__"))
    return package in ("_pytest", "pluggy") or package.startswith("pytest_") or is_standard(package)


def has_code_after_loop(error: BaseException, stack: Stack) -> bool:
    """Whether the test, or a helper through which the exception has left the loop, continues after that loop."""
    reached, frames = dict(traceback.walk_tb(error.__traceback__)), list(stack)
    count = max((index + 1 for index, frame in enumerate(frames) if frame in reached), default=0)
    return not all(_is_of_runner(frame) or _is_last(frame, stack[frame]) for frame in frames[:count])
