"""The types of the fixture `faultline`."""

from .command import FaultlineError
from .deployment import Address, Faultline, Outcome

__all__ = ["Address", "Faultline", "FaultlineError", "Outcome"]
