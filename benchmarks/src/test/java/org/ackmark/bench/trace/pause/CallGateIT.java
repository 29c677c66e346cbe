package org.ackmark.bench.trace.pause;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.ackmark.bench.machine.KernelFiles;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Pauses shell scripts with the real kernel. */
@Timeout(120)
class CallGateIT {
  private static final Set<SystemCall> MKDIR = Set.of(SystemCall.MKDIR, SystemCall.MKDIRAT);

  @TempDir private Path directory;
  private final List<String> seen = new CopyOnWriteArrayList<>();

  @BeforeEach
  void needSeccomp() {
    CallGate.obstacle().ifPresent(why -> abort("SKIPPED: " + why));
  }

  private int sh(CallGate gate, String script) throws IOException, InterruptedException {
    return gate.start(new ProcessBuilder("sh", "-ec", script).directory(directory.toFile()))
        .waitFor();
  }

  private boolean note(PausedCall call) {
    String path = call.text(call.call().pathArguments().getFirst()).orElseThrow();
    return seen.add(path + " beside " + KernelFiles.names(directory));
  }

  @Test
  void shouldPauseOnlyTheChosenCallsOfItsOwnProgramBeforeTheyRun() throws Exception {
    assertEquals(0, sh(CallGate.OPEN.and(MKDIR, this::note), "mkdir a; : >f; (mkdir b) & wait"));
    assertEquals(0, sh(CallGate.OPEN, "mkdir c"));
    assertEquals(List.of("a beside []", "b beside [a, f]"), seen);
  }

  @Test
  void shouldFailARefusedCallWithoutAskingEarlierHandlers() throws Exception {
    assertEquals(1, sh(CallGate.OPEN.and(MKDIR, this::note).and(MKDIR, _ -> false), "mkdir a"));
    assertEquals(List.of(), KernelFiles.names(directory));
    assertEquals(List.of(), seen);
  }

  @Test
  void shouldPauseOnlySharedMappingsBecauseOthersCanDeadlockTheJvm() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/perl")), "SKIPPED: perl is not installed");
    CallGate gate =
        CallGate.OPEN.and(
            Set.of(SystemCall.MMAP), call -> seen.add(Long.toHexString(call.arguments().get(3))));
    String script =
        "LC_ALL=C perl -e 'syscall %s, 0, 4096, 3, $_, -1, 0 for 0x21, 0x22'"
            .formatted(SystemCall.MMAP.number());
    assertEquals(0, sh(gate, script));
    assertEquals(List.of("21"), seen); // MAP_ANONYMOUS | MAP_SHARED
  }

  @Test
  void shouldStartAProgramWhileEveryCallIsPaused() throws Exception {
    CallGate gate =
        CallGate.OPEN.and(Set.of(SystemCall.values()), call -> seen.add(call.call().text()));
    assertEquals(0, sh(gate, "echo a >f; sync f"));
    assertTrue(seen.containsAll(List.of("write", "fsync")), seen::toString);
    assertThrows(IOException.class, () -> gate.start(new ProcessBuilder("/no/such/program")));
  }
}
