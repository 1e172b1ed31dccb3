"""The types of the fixture `faultline`."""

from .accept import Accept
from .command import FaultlineError
from .deployment import Address, Faultline, Outcome
from .fault import Fault
from .load import Load

__all__ = ["Accept", "Address", "Fault", "Faultline", "FaultlineError", "Load", "Outcome"]
