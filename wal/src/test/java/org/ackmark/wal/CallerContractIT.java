package org.ackmark.wal;

import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Each kind of real file serves every caller. */
@ParameterizedClass(name = "{0} {1}")
@MethodSource("org.ackmark.wal.Harness#realLogs")
class CallerContractIT extends CallerContract {}
