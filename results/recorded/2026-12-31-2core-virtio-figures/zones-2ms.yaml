replicas: [a, b, c]
roundTrip: 2ms
