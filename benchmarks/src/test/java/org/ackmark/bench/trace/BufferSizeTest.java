package org.ackmark.bench.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.ackmark.bench.machine.KernelFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BufferSizeTest {
  @TempDir private Path root;

  private long kibPerCpu(int possible, int present, long availableGib) throws IOException {
    KernelFiles files = KernelFiles.under(Files.createTempDirectory(root, "machine"));
    List<String> cpus = IntStream.range(0, possible).mapToObj(i -> "cpu" + i).toList();
    for (String cpu : cpus.subList(0, present)) {
      Files.createDirectories(files.sys().resolve("devices/system/cpu/" + cpu));
    }
    Files.writeString(
        Files.createDirectories(files.proc()).resolve("meminfo"),
        "MemAvailable: %s kB".formatted(availableGib << 20));
    return BufferSize.kibPerCpu(files, cpus);
  }

  @Test
  void shouldRespectTheLimitOfItsControlGroup() throws IOException {
    KernelFiles files = KernelFiles.under(root);
    Path self = Files.createDirectories(files.proc().resolve("self"));
    Files.writeString(files.proc().resolve("meminfo"), "MemAvailable: 99000000 kB");
    Files.writeString(self.resolve("cgroup"), "0::/");
    Files.writeString(self.resolve("mountinfo"), "2 1 0:2 / /sys/fs/cgroup rw - cgroup2 none rw");
    Path group = Files.createDirectories(files.sys().resolve("fs/cgroup"));
    Files.writeString(group.resolve("memory.max"), Long.toString(2L << 30));
    assertEquals(1024, BufferSize.kibPerCpu(files, Collections.nCopies(64, "cpu")));
  }

  @Test
  void shouldHoldTheSameBurstOnALargeMachineAsOnASmallOne() throws IOException {
    assertEquals(8192, kibPerCpu(2, 2, 0));
    assertEquals(8192, kibPerCpu(128, 128, 32));
    assertEquals(8192, kibPerCpu(128, 2, 1));
  }

  @Test
  void shouldStayWithinItsBoundsAlsoWithoutSysfs() throws IOException {
    assertEquals(1 << 20, 512 * kibPerCpu(512, 0, 4096));
    assertEquals(128 << 10, 128 * kibPerCpu(128, 0, 4));
  }
}
