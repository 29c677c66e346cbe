package org.ackmark.wal;

import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Every variant with a file can be read while it works, on both kinds of disk. */
@ParameterizedClass(name = "{0} {1}")
@MethodSource("org.ackmark.wal.Harness#logs")
class ReadingContractTest extends ReadingContract {}
