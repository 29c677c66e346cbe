package org.ackmark.bench.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.ackmark.bench.machine.Mount;
import org.ackmark.bench.trace.FileCall.Flag;
import org.ackmark.bench.trace.FileCall.Kind;
import org.junit.jupiter.api.Test;

class CallCollectorTest {
  private final CallCollector collector =
      new CallCollector("/mnt/log", List.of(mount("8:1", "/"), mount("7:0", "/mnt")), 3);

  private static Mount mount(String device, String point) {
    return new Mount(device, "/", Path.of(point), "ext4", "", List.of());
  }

  private void add(Kind kind, String path, Flag... flags) {
    collector.returned(
        new FileCall(kind, "", path, "", 1, 0, 0, Set.of(flags), 0, 0, 1, 0), new Inode(1));
  }

  @Test
  void shouldKeepOnlyWhatConcernsTheFolder() {
    add(Kind.WRITE, "/mnt/log/a/b");
    add(Kind.WRITE, "/mnt/logs/a", Flag.HIDDEN_FLAGS);
    add(Kind.WRITE, "/usr/lo...", Flag.CUT_NAME);
    add(Kind.SYNC, "/mnt");
    add(Kind.SYNC_ALL, "/mnt");
    add(Kind.SYNC_ALL, "/tmp");
    RecordedCalls calls = collector.result(0, 0);
    assertEquals(List.of("a/b", "."), calls.list().stream().map(FileCall::path).toList());
    assertEquals("", calls.gaps());
  }

  @Test
  void shouldNameEachGap() {
    add(Kind.WRITE, "/mnt/l...", Flag.CUT_NAME);
    for (int i = 0; i < 5; i++) {
      add(Kind.WRITE, "/mnt/log/a", Flag.HIDDEN_FLAGS);
    }
    RecordedCalls calls = collector.result(7, 1);
    assertEquals(3, calls.list().size());
    assertEquals(
        "the kernel dropped 7 trace events; only the first 3 of 5 system calls were recorded; the"
            + " program used more files than the trace can track; the kernel truncated traced paths"
            + " longer than 165 bytes; the kernel trace does not include the flags of openat2",
        calls.gaps());
  }
}
