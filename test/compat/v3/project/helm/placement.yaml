machines:
  node-a: [redis-node-0]
  node-b: [redis-node-1]
  node-c: [redis-node-2]
