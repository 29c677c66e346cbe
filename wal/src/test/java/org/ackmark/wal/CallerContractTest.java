package org.ackmark.wal;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Every variant with a file serves every caller, on the simulated disk. */
@ParameterizedClass(name = "{0} {1}")
@MethodSource("org.ackmark.wal.Harness#simulatedLogs")
@Tag("concurrent")
class CallerContractTest extends CallerContract {}
