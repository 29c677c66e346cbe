package org.ackmark.wal;

import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Every variant with a file keeps the contract, on the simulated disk and on a real one. */
@ParameterizedClass(name = "{0} {1}")
@MethodSource("org.ackmark.wal.Harness#logs")
class WalContractTest extends WalContract {}
