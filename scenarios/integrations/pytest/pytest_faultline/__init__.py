"""The types of the fixture `faultline`."""

from .command import FaultlineError
from .deployment import Address, Faultline, Outcome
from .load import Load
from .sweep import Fault

__all__ = ["Address", "Fault", "Faultline", "FaultlineError", "Load", "Outcome"]
