package org.ackmark.bench.crash.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ackmark.bench.machine.KernelFiles;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParallelismTest {
  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource({
    "2, 64, max, 64, 4",
    "128, 64, max, 64, 16",
    "128, 1, max, 64, 4",
    "128, 64, max, 8192, 3",
    "128, 64, 1073741824, 64, 3",
    "128, 64, 1073741824, 8192, 1"
  })
  void shouldNotOutgrowTheMemory(int cpus, long freeGib, String limit, long diskMib, int expected)
      throws IOException {
    write("proc/meminfo", "MemAvailable: " + (freeGib << 20) + " kB");
    write("proc/self/cgroup", "0::/job/step");
    write("proc/self/mountinfo", "30 1 0:26 / /sys/fs/cgroup rw - cgroup2 cgroup2 rw");
    write("sys/fs/cgroup/job/memory.max", limit);
    write("sys/fs/cgroup/job/memory.current", Long.toString(768L << 20));
    write("sys/fs/cgroup/job/memory.stat", "inactive_file " + (512L << 20));
    assertEquals(expected, Parallelism.of(cpus, KernelFiles.under(root), diskMib << 20));
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    Files.writeString(root.resolve(name), text);
  }
}
