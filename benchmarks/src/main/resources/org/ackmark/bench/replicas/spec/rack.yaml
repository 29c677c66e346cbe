# Three machines behind one switch. The values are examples: measure yours with ping.
replicas: [rack, rack, rack]
links:
  - {between: [rack, rack], roundTrip: 100us, jitter: 20us, bandwidth: 1200MiB/s}
