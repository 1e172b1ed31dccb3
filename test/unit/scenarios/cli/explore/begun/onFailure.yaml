services:
  a: { image: 'redis:7.4', restart: on-failure }
