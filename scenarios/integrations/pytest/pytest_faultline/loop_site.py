"""Finds out whether an exception was raised in the body of a loop.

A generator cannot tell: it is closed in the same way by an exception, and by a `break` that a failure then follows.
"""

import ast
import linecache
import traceback
from types import FrameType

Stack = dict[FrameType, int]


def stack_of(frame: FrameType | None) -> Stack:
    """The current line of the frame and of its callers, from the innermost."""
    return dict(traceback.walk_stack(frame)) if frame else {}


def _is_in_loop(frame: FrameType, header: int, line: int) -> bool:
    try:
        tree = ast.parse("".join(linecache.getlines(frame.f_code.co_filename, frame.f_globals)))
    except SyntaxError:
        return False
    return any(
        node.lineno <= header <= (node.iter.end_lineno or 0) and node.lineno <= line <= (node.body[-1].end_lineno or 0)
        for node in ast.walk(tree)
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
