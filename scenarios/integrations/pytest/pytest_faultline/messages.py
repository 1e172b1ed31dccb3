"""The message of a failure, and the pattern that matches it in the next run too."""

import re
import time
from collections.abc import Set

from .origins import causes, reachable

# What changes between runs, and the pattern that replaces it. The first that matches at a place applies.
_VARYING = [
    (r"(?<= at )0x[0-9a-fA-F]+", r"0x\w+"),
    (r"[0-9a-fA-F]{8}(?:-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}", r"[\w-]{36}"),
    (r"\d{4}-\d\d-\d\d(?:[T ]\d\d:\d\d(?::\d\d(?:[.,]\d+)?)?)?", r"\d{4}-\d\d-\d\d(?:[T ][\d:.,]+)?"),
    (r"(?:(?<=datetime\()|(?<=datetime\.date\())\d+(?:, \d+)+", r"[\d, ]+"),
    (r"(?:(?<=127\.0\.0\.1:)|(?<=localhost:)|(?<=port=)|(?<=127\.0\.0\.1', )|(?<=localhost', ))\d+", r"\d+"),
    (r"(?<=[/\\]pytest-)\d+(?:[/\\]popen-gw\d+)?[/\\]\w+", r"[\w/\\-]+"),
    # The IDs of stream entries.
    (r"\b\d{13}-\d+", r"\d+-\d+"),
    # Hexadecimal IDs. One without a letter may be an amount.
    (
        r"(?<![^\W_])(?<!\d\.)(?=\d*[a-fA-F])(?=[a-fA-F]*\d)(?:[0-9a-fA-F]{10,}|[0-9a-f]{8})(?![^\W_])",
        r"[0-9a-fA-F]{8,}",
    ),
    # Random tokens, which have many capitals or digits inside them. A word with a number at its end is none.
    (
        r"(?<![\w-])(?<!\d\.)(?=[\w-]{16})(?=(?:[a-z_-]*[A-Z\d]){6})(?![A-Z_-]+\b)"
        r"(?!(?:[A-Z]?[a-z_-]*|[A-Z_-]*)[\d-]+[a-z]{0,3}(?![\w-]))[A-Za-z\d_-]+",
        r"[\w-]{16,}",
    ),
]
_ITEM = r"""(?:b?'[^'\\]*'|b?"[^"\\]*"|-?\d+)"""
# The order of a set's items depends on the hash seed of the process.
_SET = rf"\{{{_ITEM}(?:, {_ITEM})+\}}"
_NUMBER = r"\d+(?:\.\d+)?(?:e[-+]\d+)?"
_ANY_NUMBER = r"\d[\d.e+-]*"
_PARTS = re.compile("|".join(f"({one})" for one in [*(varying for varying, _ in _VARYING), _SET, _NUMBER]))
# A number is the current time if it is this near to it. The servers' clock runs ahead, and so do deadlines.
_NEAR_SECONDS = 24 * 3600
_UNITS_PER_SECOND = (1, 10**3, 10**6, 10**9)
# A number with fewer digits is not worth another round to see whether it varies.
_MEASURED_DIGITS_MIN = 6
_PRINTABLE_LENGTH_MAX = 100


def _headline(error: BaseException) -> str:
    """The first line, and the values of an assertion that has its own message, without what pytest explains."""
    try:
        lines = str(error).strip().splitlines()
    except Exception:
        lines = []
    values = [line for line in lines[1:] if isinstance(error, AssertionError) and line.startswith("assert ")]
    return ": ".join([type(error).__name__, *(line.rstrip() for line in [*lines[:1], *values[:1]])])


def printable_headline(error: BaseException) -> str:
    """The start of the message, for a table. pytest-xdist cannot send a report that has a surrogate."""
    return "".join(one if one.isprintable() else "?" for one in _headline(error)[:_PRINTABLE_LENGTH_MAX])


def message_of(error: BaseException) -> str:
    """One line for the exception, and one for each of its causes and group members."""
    return "\n".join(map(_headline, reachable(error, causes)))


def is_match(pattern: re.Pattern[str], error: BaseException) -> bool:
    return bool(pattern.search(message_of(error)) or pattern.search(str(error)))


def _escaped(text: str) -> str:
    """Unlike `re.escape`, leaves spaces and harmless punctuation readable."""
    return re.sub(r"[\\.^$*+?{}\[\]|()]", r"\\\g<0>", text).replace("\n", r"\n").replace('"', r"\x22")


def _is_now(number: str) -> bool:
    return any(abs(float(number) / units - time.time()) < _NEAR_SECONDS for units in _UNITS_PER_SECOND)


def _number_pattern(number: str, varying: Set[str]) -> str:
    if _is_now(number) and "e" not in number:
        whole, point, _ = number.partition(".")
        return rf"{whole[0]}\d{{{len(whole) - 1}}}" + (r"\.\d+" if point else "")
    return _ANY_NUMBER if number in varying else _escaped(number)


def _generalised(text: str, varying: Set[str]) -> str:
    parts, end = [], 0
    for match in _PARTS.finditer(text):
        parts.append(_escaped(text[end : match.start()]))
        end = match.end()
        if (index := (match.lastindex or 0) - 1) < len(_VARYING):
            parts.append(_VARYING[index][1])
        elif index == len(_VARYING):
            items = [_generalised(item, varying) for item in re.findall(_ITEM, match[0])]
            parts.append(rf"\{{(?:(?:{'|'.join(sorted(set(items)))})(?:, )?){{{len(items)}}}\}}")
        else:
            parts.append(_number_pattern(match[0], varying))
    return "".join([*parts, _escaped(text[end:])])


def may_vary(message: str) -> bool:
    """Whether the pattern keeps a long number, which can be a measurement as well as an amount."""
    numbers = {one for one in re.findall(_NUMBER, message) if sum(map(str.isdigit, one)) >= _MEASURED_DIGITS_MIN}
    return _generalised(message, numbers) != _generalised(message, set())


def pattern_of(message: str, another: str = "") -> str:
    """Keeps each number, unless it is the current time, or differs in `another` round with the same fault."""
    wide = f"^{_generalised(message, {*re.findall(_NUMBER, message)} - {*re.findall(_NUMBER, another)})}$"
    return wide if another and re.search(wide, another) else f"^{_generalised(message, set())}$"
