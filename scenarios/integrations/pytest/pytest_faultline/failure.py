"""A failure of a round that no entry of `accept` matches."""

from dataclasses import dataclass
from functools import cached_property

from .fault import Json
from .messages import pattern_of


@dataclass
class Failure:
    planned: Json
    """The fault, as `/sweep/begin` describes it."""
    place: tuple[str, int]
    message: str
    story: list[str]
    recording: str = ""
    """A sentence that says where its run is saved. Of failures that are alike, only the first has one."""

    @cached_property
    def pattern(self) -> str:
        return pattern_of(self.message)

    @property
    def likeness(self) -> tuple[object, ...]:
        """Equal for failures that are listed once."""
        return *(self.planned.get(name) for name in ("kind", "pattern", "atAnyId", "script")), self.place, self.pattern
