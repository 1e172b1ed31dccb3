services:
  primary: { restart: always }
  replica: { restart: always }
