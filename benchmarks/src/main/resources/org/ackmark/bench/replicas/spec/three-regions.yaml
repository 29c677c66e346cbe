# Two regions of one continent and a third overseas. The values are examples: measure yours with ping.
replicas: [east, central, europe]
jitter: 500us
bandwidth: 120MiB/s
links:
  - {between: [east, central], roundTrip: 20ms}
  - {between: [east, europe], roundTrip: 80ms}
  - {between: [central, europe], roundTrip: 100ms}
