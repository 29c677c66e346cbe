package org.ackmark.bench.crash.power;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.ackmark.bench.crash.killed.SmallDiskException;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.crash.lab.TooSlowException;
import org.ackmark.bench.machine.device.MemoryDevice;
import org.ackmark.bench.machine.device.MountedFileSystem;
import org.ackmark.bench.machine.device.PagedImage;
import org.ackmark.wal.Variant;
import org.apache.commons.io.function.IOFunction;

/**
 * An in-memory block device on which post-crash disk images are mounted and recovered, one at a
 * time. Not thread-safe; use one instance per thread.
 */
final class RecoveryLane implements AutoCloseable {
  /** Each abandoned device keeps its memory until this process ends. */
  private static final int MAX_ABANDONED = 8;

  private final TestedFileSystem testedFs;
  private final Path folder;
  final AtomicReference<String> leakedFile = new AtomicReference<>(); // holds null for none
  private MemoryDevice device;
  private int abandoned;

  /** Creates a lane that mounts at {@code folder}, which must not exist. */
  RecoveryLane(TestedFileSystem testedFs, Path folder) throws IOException {
    this.testedFs = testedFs;
    this.device = MemoryDevice.open(folder.getFileName().toString(), testedFs.empty().sizeBytes());
    this.folder = folder;
  }

  /** Thrown if the file system itself can't be mounted after the crash. */
  static final class UnmountableException extends IOException {
    private static final long serialVersionUID = 1L;

    private UnmountableException(IOException cause) {
      super(cause.getMessage(), cause);
    }
  }

  /**
   * Mounts a crash state of a run, recovers its files, and checks the result. Empty if a torn block
   * made the file system itself unusable: ext4, xfs and btrfs can't repair that, because they rely
   * on devices that write 4 KiB completely or not at all.
   *
   * @throws SmallDiskException if the recovery of a log lacks space
   */
  Optional<StateVerdict> judge(CrashableRun run, CrashState state, PagedImage left)
      throws IOException {
    long startNs = System.nanoTime();
    try {
      return Optional.of(visit(left, directory -> verdict(run, state, directory)));
    } catch (UnmountableException e) {
      return state.shape() == CrashState.Shape.TORN_SECTORS
          ? Optional.empty()
          : Optional.of(run.refused(state, refusal(e, startNs)));
    }
  }

  private StateVerdict verdict(CrashableRun run, CrashState state, Path directory)
      throws IOException {
    StateVerdict verdict = run.judge(state, directory);
    String error = verdict.found().detail();
    if (run instanceof RecordedRun
        && verdict.found().fault() == ContentFault.REFUSED
        && SmallDiskException.explains(error, folder)) {
      throw new SmallDiskException(
          run.log().variant(), error, /* atStart= */ false, testedFs.empty().sizeBytes());
    }
    if (run instanceof RecordedRun && verdict.found().valid()) {
      noteLeak(directory.toRealPath());
    }
    return verdict;
  }

  private void noteLeak(Path directory) throws IOException {
    try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
      for (Path descriptor : descriptors) {
        try {
          Path file = Files.readSymbolicLink(descriptor);
          if (file.startsWith(directory)) {
            leakedFile.set(
                file.equals(directory) ? "its directory" : directory.relativize(file).toString());
          }
        } catch (NoSuchFileException _) {
          // another thread has closed it
        }
      }
    }
  }

  private static RecoveryFinding refusal(UnmountableException e, long startNs) {
    return RecoveryFinding.refused(e.getMessage(), System.nanoTime() - startNs);
  }

  RecoveryFinding inspect(PagedImage state, TestedLog subject, RecordScript script)
      throws IOException {
    long startNs = System.nanoTime();
    try {
      return visit(state, directory -> recover(directory, subject, script));
    } catch (UnmountableException e) {
      return refusal(e, startNs);
    }
  }

  static RecoveryFinding recover(Path directory, TestedLog subject, RecordScript script) {
    return subject.recoveredAs(Variant.BUFFERED).inspect(directory, script);
  }

  /** Mounts a state, and unmounts it after the visit. */
  <T> T visit(PagedImage state, IOFunction<Path, T> visit) throws IOException {
    device.load(state);
    MountedFileSystem volume = mount();
    try (Closeable _ = () -> unmount(volume)) {
      Files.deleteIfExists(volume.folder().resolve(TestedFileSystem.FILLER));
      return visit.apply(volume.folder().resolve(TestedFileSystem.DIRECTORY));
    }
  }

  /** Returns whether the file system itself is damaged, even after the replay of its journal. */
  boolean isDamaged(PagedImage state) throws IOException {
    try {
      visit(state, directory -> directory);
    } catch (UnmountableException e) {
      return true;
    }
    return testedFs.type().isDamaged(device.path());
  }

  /** A log whose recovery fails may leave a file open for good, and with it the device. */
  private void unmount(MountedFileSystem volume) throws IOException {
    if (!volume.unmount()) {
      device = MemoryDevice.open(folder.getFileName().toString(), testedFs.empty().sizeBytes());
      if (++abandoned > MAX_ABANDONED) {
        throw new TooSlowException(
            "its files stay open or mapped after a recovery",
            "release them when it closes or fails to open");
      }
    }
  }

  private MountedFileSystem mount() throws IOException {
    try {
      return testedFs.mount(device.path(), folder);
    } catch (InterruptedIOException | FileSystemException e) { // not caused by the state
      throw e;
    } catch (IOException e) {
      throw new UnmountableException(e);
    }
  }

  @Override
  public void close() throws IOException {
    device.close();
  }
}
