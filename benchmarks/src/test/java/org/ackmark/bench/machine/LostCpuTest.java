package org.ackmark.bench.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    write(
        "sys/fs/cgroup/box/cpu.stat", "usage_usec 1000007\nnr_throttled 9\nthrottled_usec 2000000");
    assertEquals(OptionalDouble.of(50), cpu.read().orElseThrow().percentSince(before));
  }

  @Test
  void shouldBeEmptyWithoutKernelCounters() {
    assertEquals(Optional.empty(), new LostCpu(KernelFiles.under(root)).read());
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "SKIPPED: it reads /proc/stat")
  void shouldFindTheCountersOfThisKernel() {
    assertTrue(new LostCpu(KernelFiles.live()).read().isPresent());
  }

  @ParameterizedTest
  @CsvSource({"1000000, 0, 50", "0, 0, 0", "1000000, 2500, 60"})
  void shouldNotDiluteThrottlingWithTheTimeOfABusyHost(long throttledUs, long steal, double percent)
      throws IOException {
    write("proc/self/cgroup", "0::/pod/box");
    write("proc/self/mountinfo", "30 23 0:26 / /sys/fs/cgroup rw - cgroup2 cgroup2 rw");
    write("proc/stat", "cpu  0 0 0 0 0 0 0 0 0 0");
    write("sys/fs/cgroup/pod/cpu.stat", "usage_usec 0\nthrottled_usec 9000000");
    write("sys/fs/cgroup/pod/box/cpu.stat", "usage_usec 0\nthrottled_usec 0");
    LostCpu cpu = new LostCpu(KernelFiles.under(root));
    Optional<LostCpu.Reading> before = cpu.read();
    write("proc/stat", "cpu  10000 0 0 0 0 0 0 " + steal + " 0 0");
    write("sys/fs/cgroup/pod/cpu.stat", "usage_usec 50000000\nthrottled_usec 9000000");
    write("sys/fs/cgroup/pod/box/cpu.stat", "usage_usec 1000000\nthrottled_usec " + throttledUs);
    assertEquals(percent, cpu.percentSince(before), 1e-9);
  }

  @Test
  void shouldNotMissTheUsedTimeOfAGroupOfVersion1() throws IOException {
    write("proc/self/cgroup", "2:cpu:/box\n1:cpuacct:/box");
    write(
        "proc/self/mountinfo",
        """
        30 23 0:26 / /sys/fs/cgroup/cpu rw - cgroup cgroup rw,cpu
        31 23 0:27 / /sys/fs/cgroup/cpuacct rw - cgroup cgroup rw,cpuacct\
        """);
    write("proc/stat", "cpu  0 0 0 0 0 0 0 0 0 0");
    write("sys/fs/cgroup/cpu/box/cpu.stat", "throttled_time 0");
    write("sys/fs/cgroup/cpuacct/box/cpuacct.usage", "0");
    LostCpu cpu = new LostCpu(KernelFiles.under(root));
    Optional<LostCpu.Reading> before = cpu.read();
    write("proc/stat", "cpu  10000 0 0 0 0 0 0 0 0 0");
    write("sys/fs/cgroup/cpu/box/cpu.stat", "throttled_time 1000000000");
    write("sys/fs/cgroup/cpuacct/box/cpuacct.usage", "3000000000");
    assertEquals(25, cpu.percentSince(before), 1e-9);
  }

  private void write(String file, String text) throws IOException {
    Path path = root.resolve(file);
    Files.createDirectories(path.getParent());
    Files.writeString(path, text + "\n");
  }
}
