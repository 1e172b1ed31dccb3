"""A failure of a round that no entry of `accept` matches."""

from dataclasses import dataclass

from .fault import Json
from .messages import pattern_of


@dataclass
class Failure:
    planned: Json
    """The fault, as `/sweep/begin` describes it."""
    place: tuple[str, int]
    message: str
    story: list[str]
    is_recovery: bool
    is_slow: bool
    another: str = ""
    """The message of a second round with the same fault, which shows the numbers that vary."""
    recording: str = ""
    """A sentence that says where its run is saved. Of failures that are alike, only the first has one."""

    @property
    def pattern(self) -> str:
        return pattern_of(self.message, self.another)

    @property
    def likeness(self) -> tuple[object, ...]:
        """Equal for failures that are listed once. A broken or slow client is one, whichever faults show it."""
        if self.is_recovery or self.is_slow:
            return (self.pattern,)
        return *(self.planned.get(name) for name in ("kind", "pattern", "atAnyId", "script")), self.place, self.pattern
