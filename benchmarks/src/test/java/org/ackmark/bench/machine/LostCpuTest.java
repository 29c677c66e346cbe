package org.ackmark.bench.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LostCpuTest {
  @TempDir Path root;

  @Test
  void shouldCountStolenTimeAsAShareOfRequestedTime() throws IOException {
    LostCpu cpu = new LostCpu(KernelFiles.under(root));
    write("proc/stat", "cpu  100 0 100 5000 300 0 0 10 0 0\ncpu0 1 1 1 1");
    LostCpu.Reading before = cpu.read().orElseThrow();
    write("proc/stat", "cpu  160 0 130 9000 700 0 0 20 0 0\ncpu0 1 1 1 1");
    LostCpu.Reading after = cpu.read().orElseThrow();
    assertEquals(OptionalDouble.of(10), after.percentSince(before), "10 of 100, however idle");
    assertEquals(OptionalDouble.empty(), after.percentSince(after), "nothing was asked for");
  }

  @Test
  void shouldCountTimeThatAControlGroupThrottled() throws IOException {
    write("proc/self/cgroup", "0::/box");
    write("proc/self/mountinfo", "30 23 0:26 / /sys/fs/cgroup rw - cgroup2 cgroup2 rw");
    write("proc/stat", "cpu  100 0 0 0 0 0 0 0 0 0");
    write("sys/fs/cgroup/box/cpu.stat", "usage_usec 7\nnr_throttled 2\nthrottled_usec 1000000");
    LostCpu cpu = new LostCpu(KernelFiles.under(root));
    LostCpu.Reading before = cpu.read().orElseThrow();
    write("proc/stat", "cpu  200 0 0 0 0 0 0 0 0 0");
    write("sys/fs/cgroup/box/cpu.stat", "usage_usec 9\nnr_throttled 9\nthrottled_usec 2000000");
    assertEquals(OptionalDouble.of(50), cpu.read().orElseThrow().percentSince(before));
  }

  @Test
  void shouldBeEmptyWithoutKernelCounters() {
    assertEquals(Optional.empty(), new LostCpu(KernelFiles.under(root)).read());
    assertTrue(new LostCpu(KernelFiles.live()).read().isPresent());
  }

  private void write(String file, String text) throws IOException {
    Path path = root.resolve(file);
    Files.createDirectories(path.getParent());
    Files.writeString(path, text + "\n");
  }
}
