# Three data centres of one region. The values are examples: measure yours with ping.
replicas: [a, b, c]
jitter: 100us
bandwidth: 600MiB/s
links:
  - {between: [a, b], roundTrip: 1ms}
  - {between: [b, c], roundTrip: 1500us}
  - {between: [a, c], roundTrip: 2ms}
