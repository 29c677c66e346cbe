package org.ackmark.bench.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.machine.Mount;
import org.ackmark.bench.machine.device.MountOwner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Uses a plain folder in place of tracefs. */
class TracefsTest {
  @TempDir private Path root;

  private Tracefs find(String type, String processor) throws IOException {
    return Tracefs.among(
        List.of(new Mount("0:1", "/", root, type, "none", List.of())),
        processor,
        () -> {
          throw new IOException("not permitted");
        });
  }

  private void assertRefused(String reason, String type, String processor) {
    String why = assertThrows(NoTraceException.class, () -> find(type, processor)).getMessage();
    assertTrue(why.contains(reason), why);
  }

  @Test
  void shouldSayWhatAMachineLacks() throws IOException {
    assertRefused("not on ppc64le", "tracefs", "ppc64le");
    assertRefused("not permitted", "sysfs", "amd64");
    assertRefused("write access to", "tracefs", "amd64");
    Files.createDirectory(root.resolve("instances"));
    assertRefused("CONFIG_FTRACE_SYSCALLS", "tracefs", "amd64");

    Path format =
        Files.createDirectories(root.resolve("events/syscalls/sys_enter_openat")).resolve("format");
    String openat = RecordedPage.formats().substring(0, RecordedPage.formats().indexOf("\nname: "));
    Files.writeString(format, openat.replaceAll(".*__data_loc.*\n", ""));
    Tracefs tracefs = find("tracefs", "amd64");
    assertFalse(tracefs.showsPaths());
    Files.writeString(format, openat);
    assertTrue(tracefs.showsPaths());
    assertEquals(new Tracefs(root, Architecture.ARM64), find("tracefs", "aarch64"));
  }

  @Test
  void shouldMountItsOwnOnlyIfNoMountedOneIsWritable(@TempDir Path own) throws IOException {
    List<Mount> mounts = List.of(new Mount("0:1", "/", root, "tracefs", "none", List.of()));
    assertThrows(NoTraceException.class, () -> Tracefs.among(mounts, "amd64", () -> own));
    imitateTracefs(own);
    assertEquals(own, Tracefs.among(List.of(), "amd64", () -> own).root());
    assertEquals(own, Tracefs.among(mounts, "amd64", () -> own).root());
    imitateTracefs(root);
    assertEquals(root, Tracefs.among(mounts, "amd64", () -> own).root());
  }

  private static void imitateTracefs(Path directory) throws IOException {
    Files.createDirectory(directory.resolve("instances"));
    Path event = Files.createDirectories(directory.resolve("events/syscalls/sys_enter_openat"));
    Files.writeString(event.resolve("format"), RecordedPage.formats());
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void shouldRemoveOnlyTheInstancesOfDeadProcesses() throws IOException {
    Path instances = Files.createDirectory(root.resolve("instances"));
    MountOwner self = MountOwner.self();
    MountOwner earlier = new MountOwner(self.pidNamespace(), self.pid(), self.startTicks() - 1);
    Path dead = Files.createDirectory(instances.resolve(earlier.text() + "-1"));
    Path foreign = Files.createDirectory(instances.resolve("somebody"));
    Tracefs tracefs = new Tracefs(root, Architecture.X86_64);

    Path live = tracefs.newInstance();
    assertNotEquals(live, tracefs.newInstance());

    assertFalse(Files.exists(dead));
    assertTrue(Files.exists(live) && Files.exists(foreign));
  }
}
