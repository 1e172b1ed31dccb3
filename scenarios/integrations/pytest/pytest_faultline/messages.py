"""The message of a failure, and the pattern that matches it in the next run too."""

import re

from .origins import causes, reachable

_NUMBER = r"\d+"
# What changes between runs, and the pattern that replaces it. The first that matches at a place applies.
_VARYING = [
    (r"(?<= at )0x[0-9a-fA-F]+", r"0x\w+"),
    (r"[0-9a-fA-F]{8}(?:-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}", r"[\w-]{36}"),
    (r"\d{4}-\d\d-\d\d(?:[T ]\d\d:\d\d(?::\d\d(?:[.,]\d+)?)?)?", r"\d{4}-\d\d-\d\d(?:[T ][\d:.,]+)?"),
    (r"(?:(?<=datetime\()|(?<=datetime\.date\())\d+(?:, \d+)+", r"[\d, ]+"),
    (r"(?:(?<=127\.0\.0\.1:)|(?<=localhost:)|(?<=port=)|(?<=127\.0\.0\.1', )|(?<=localhost', ))\d+", _NUMBER),
    (r"(?<=[/\\]pytest-)\d+(?:[/\\]popen-gw\d+)?[/\\]\w+", r"[\w/\\-]+"),
    # Times in seconds, and measured durations.
    (r"(?<![\w.])(?:\d{10}\.\d+|\d+\.\d{6,})", r"[\d.]+"),
    # The IDs of stream entries.
    (r"\b\d{13}-\d+", r"\d+-\d+"),
    # Timestamps and hexadecimal IDs. A shorter decimal number is usually an amount.
    (r"(?<![^\W_])(?:[0-9a-fA-F]{10,}|(?=\d*[a-f])(?=[a-f]*\d)[0-9a-f]{8})(?![^\W_])", r"[0-9a-fA-F]{8,}"),
    # Random tokens, which have many capitals or digits inside them.
    (r"(?<![\w-])(?=[\w-]{16})(?=(?:[a-z_-]*[A-Z\d]){6})(?![A-Z_-]+\b)[A-Za-z\d_-]+", r"[\w-]{16,}"),
]
_ITEM = r"""(?:b?'[^'\\]*'|b?"[^"\\]*"|-?\d+)"""
# The order of a set's items depends on the hash seed of the process.
_SET = rf"\{{{_ITEM}(?:, {_ITEM})+\}}"
_PARTS = re.compile("|".join(f"({one})" for one in [*(varying for varying, _ in _VARYING), _SET]))


def _headline(error: BaseException) -> str:
    """The first line, and the values of an assertion that has its own message, without what pytest explains."""
    try:
        lines = str(error).strip().splitlines()
    except Exception:
        lines = []
    values = [line for line in lines[1:] if isinstance(error, AssertionError) and line.startswith("assert ")]
    return ": ".join([type(error).__name__, *(line.rstrip() for line in [*lines[:1], *values[:1]])])


def message_of(error: BaseException) -> str:
    """One line for the exception, and one for each of its causes and group members."""
    return "\n".join(map(_headline, reachable(error, causes)))


def is_match(pattern: re.Pattern[str], error: BaseException) -> bool:
    return bool(pattern.search(message_of(error)) or pattern.search(str(error)))


def _escaped(text: str) -> str:
    """Unlike `re.escape`, leaves spaces and harmless punctuation readable."""
    return re.sub(r"[\\.^$*+?{}\[\]|()]", r"\\\g<0>", text).replace("\n", r"\n").replace('"', r"\x22")


def _generalised(text: str) -> str:
    parts, end = [], 0
    for match in _PARTS.finditer(text):
        parts.append(_escaped(text[end : match.start()]))
        end = match.end()
        if (index := (match.lastindex or 0) - 1) < len(_VARYING):
            parts.append(_VARYING[index][1])
        else:
            items = [_generalised(item) for item in re.findall(_ITEM, match[0])]
            parts.append(rf"\{{(?:(?:{'|'.join(sorted(set(items)))})(?:, )?){{{len(items)}}}\}}")
    return "".join([*parts, _escaped(text[end:])])


def pattern_of(message: str) -> str:
    return f"^{_generalised(message)}$"
