package org.ackmark.bench.trace;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.Mount;
import org.ackmark.bench.machine.device.MountOwner;
import org.apache.commons.io.function.IOSupplier;

/**
 * Provides access to the kernel's tracing file system (tracefs). Only its {@code instances}
 * directory is ever modified.
 *
 * @param architecture the kernel's CPU architecture
 */
record Tracefs(Path root, Architecture architecture) {
  private static final String OPEN = "syscalls/sys_enter_openat";
  private static final String HOST_PIDS = "pid:[4026531836]"; // PROC_PID_INIT_INO is fixed
  private static final AtomicInteger INSTANCES = new AtomicInteger();

  /**
   * Returns a mounted tracefs that this process can write to, or else a private one.
   *
   * @throws NoTraceException if it can't show the calls of a program
   */
  static Tracefs find() throws IOException {
    if (!System.getProperty("os.name").equals("Linux")) {
      throw new NoTraceException("system call tracing is supported only on Linux");
    }
    return among(
        Mount.all(KernelFiles.live()), System.getProperty("os.arch"), PrivateTracefs::root);
  }

  static Tracefs among(List<Mount> mounts, String processor, IOSupplier<Path> fallback)
      throws IOException {
    Optional<Architecture> architecture = Architecture.named(processor);
    if (architecture.isEmpty()) {
      throw new NoTraceException(
          "system call tracing is supported only on x86-64 and ARM64, not on " + processor);
    }
    Tracefs tracefs = new Tracefs(writableRoot(mounts, fallback), architecture.get());
    if (tracefs.format(OPEN).isEmpty()) {
      throw new NoTraceException(
          "this kernel can't trace system calls: it lacks CONFIG_FTRACE_SYSCALLS");
    }
    return tracefs;
  }

  private static Path writableRoot(List<Mount> mounts, IOSupplier<Path> fallback)
      throws NoTraceException {
    for (Mount mount : mounts) {
      if (mount.type().equals("tracefs") && Files.isWritable(mount.point().resolve("instances"))) {
        return mount.point();
      }
    }
    Path root;
    try {
      root = fallback.get();
    } catch (IOException e) {
      throw new NoTraceException(
          "tracing system calls needs root with the right to mount tracefs, or write access to a"
              + " mounted tracefs; "
              + e.getMessage());
    }
    if (!Files.isWritable(root.resolve("instances"))) {
      throw new NoTraceException("this kernel allows no tracing, possibly because of lockdown");
    }
    return root;
  }

  /** Returns whether events show the paths that a program passes, as from Linux 6.19 on. */
  boolean showsPaths() throws IOException {
    return format(OPEN).orElseThrow().hasStrings();
  }

  /** Returns whether events number threads as this process does: outside all PID namespaces. */
  static boolean showsOwnThreadIds() throws IOException {
    return Files.readSymbolicLink(Path.of("/proc/self/ns/pid")).toString().equals(HOST_PIDS);
  }

  /** Returns the format of an event, which is named as {@code group/name}; empty if it has none. */
  Optional<EventFormat> format(String event) throws IOException {
    Path file = root.resolve("events").resolve(event).resolve("format");
    return Files.exists(file)
        ? Optional.of(EventFormat.parse(Files.readString(file)))
        : Optional.empty();
  }

  Path instances() {
    return root.resolve("instances");
  }

  /** Creates an instance that is named after this process, and removes those of dead processes. */
  Path newInstance() throws IOException {
    for (String name : KernelFiles.names(instances())) {
      Optional<MountOwner> owner = MountOwner.in(name);
      if (owner.isPresent() && owner.get().dead()) {
        try {
          Files.deleteIfExists(instances().resolve(name));
        } catch (FileSystemException e) {
          // Somebody has one of its files open. It traces nothing, and a later run removes it.
        }
      }
    }
    return Files.createDirectory(
        instances().resolve(MountOwner.self().text() + "-" + INSTANCES.incrementAndGet()));
  }
}
