package org.ackmark.bench.machine.device;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.Mount;
import org.ackmark.bench.machine.doctor.WorkDirectory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("alone") // every crash lab removes these leftovers when it starts
class LeftoverMountsIT {

  @TempDir private Path work;

  /** Returns whether the leftovers of a killed process still exist. */
  private interface Remains {
    boolean areThere(Process killed) throws Exception;
  }

  @BeforeEach
  void need() {
    RealMounts.need(FileSystemType.EXT4);
  }

  @Test
  void shouldRemoveOnlyTheMountsOfKilledProcesses() throws Exception {
    Path ours = work.resolve("ours");
    try (MemoryDevice device = MemoryDevice.open("ours", FileSystemType.EXT4.smallBytes())) {
      FileSystemType.EXT4.make(device.path(), List.of());
      try (MountedFileSystem volume =
          MountedFileSystem.mount(device.path(), ours, FileSystemType.EXT4, "")) {
        Process killed = killed(KilledMounter.class, "mounted", work, each -> leftMounts(each, 1));

        FuseBlockDevices.open(work).close();
        assertEquals(List.of(volume.folder()), mounts());
        assertEquals(List.of(), devices(owner(killed)));
        try (Stream<Path> left = Files.list(work)) {
          assertEquals(List.of(ours), left.toList());
        }
      }
    }
  }

  @Test
  void shouldLeaveNothingWhenStopped() throws Exception {
    Process stopped = start(KilledMounter.class, "mounted");
    assertEquals(3, mounts().size());
    stopped.destroy();
    stopped.waitFor();
    assertEquals(List.of(), mounts());
    assertEquals(List.of(), devices(owner(stopped)));
  }

  @Test
  void shouldFreeProcessThatWasKilledWhileItWaitedForItself() throws Exception {
    Process stuck =
        killed(StuckMounter.class, "mounting", work, each -> !each.waitFor(1, TimeUnit.SECONDS));
    FuseBlockDevices.open(work).close();
    assertTrue(stuck.waitFor(60, TimeUnit.SECONDS), "it still waits");
    assertEquals(List.of(), mounts());
    assertEquals(List.of(), devices(owner(stuck)));
  }

  /** Its marker names the folder as one to be deleted, which a mount in it would prevent. */
  @Test
  void shouldNotKeepTheNextRunFromTheDirectoryOfAKilledOne() throws Exception {
    Files.writeString(work.resolve(".ackmark"), "folder lab\n");
    Path lab = Files.createDirectory(work.resolve("lab"));
    killed(KilledMounter.class, "mounted", lab, each -> leftMounts(each, 0));
    WorkDirectory.claim(work).close();
    assertEquals(List.of(), mounts());
    assertFalse(Files.exists(lab));
  }

  /** Kills a process, and checks that it has left something to remove. */
  private static Process killed(Class<?> program, String expected, Path folder, Remains remains)
      throws Exception {
    Process killed = start(program, expected, folder);
    killed.destroyForcibly();
    assertTrue(remains.areThere(killed), "the killed process left nothing");
    return killed;
  }

  /** Images, a served device and one in memory, beside other mounts; both devices are mounted. */
  private boolean leftMounts(Process killed, int others) throws InterruptedException {
    killed.waitFor();
    return mounts().size() == 3 + others && devices(owner(killed)).size() == 2;
  }

  private static String owner(Process process) {
    return "-" + process.pid() + "-";
  }

  private Process start(Class<?> program, String expected) throws IOException {
    return start(program, expected, work);
  }

  private static Process start(Class<?> program, String expected, Path folder) throws IOException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                program.getName(),
                folder.toString())
            .redirectErrorStream(true)
            .start();
    assertEquals(expected, process.inputReader(UTF_8).readLine());
    return process;
  }

  private List<Path> mounts() {
    return Mount.all(KernelFiles.live()).stream()
        .map(m -> m.point())
        .filter(p -> p.startsWith(work))
        .toList();
  }

  /** The files beneath loop devices whose names contain {@code owner}. */
  private static List<String> devices(String owner) {
    return KernelFiles.names(Path.of("/sys/block")).stream()
        .map(name -> LoopDevice.backing(Path.of(name)))
        .filter(file -> file.contains(owner))
        .toList();
  }
}
