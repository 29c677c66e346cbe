replicas: [a, b, c]
roundTrip: 20ms
