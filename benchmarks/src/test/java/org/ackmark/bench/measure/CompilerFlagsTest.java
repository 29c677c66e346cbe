package org.ackmark.bench.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.List;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;

class CompilerFlagsTest {
  @Test
  void shouldNotRestrictTheCompilerForAnotherProjectsCode() {
    LogSpec ratis =
        LogSpec.ofEngine(Replication.labelled("ratis-3-2-2-synced-processes").orElseThrow());

    assertEquals(List.of(), CompilerFlags.sparingBookkeeping(ratis));
    assertNotEquals(
        List.of(), CompilerFlags.sparingBookkeeping(LogSpec.of(WalOptions.of(Variant.GROUP))));
  }
}
