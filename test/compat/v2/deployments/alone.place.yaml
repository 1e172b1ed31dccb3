machines:
  rack-1: [alone]
zones:
  hall-a: [rack-1]
