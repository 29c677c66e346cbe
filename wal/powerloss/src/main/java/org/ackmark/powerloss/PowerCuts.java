package org.ackmark.powerloss;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.OperationHook;
import org.ackmark.wal.sim.SimDisk;

/**
 * Simulates a power loss before each operation that changes the disk, and runs the user's check on
 * the resulting files. Stops checking after the first failure.
 */
final class PowerCuts implements OperationHook {
  private final PowerLossFileSystem fileSystem;
  private final int seeds;
  private final PowerLossFileSystem.Check check;
  private String last = "the start"; // guarded by the file system's lock, as is all below
  private long seed;
  private AssertionError failure;

  PowerCuts(PowerLossFileSystem fileSystem, int seeds, PowerLossFileSystem.Check check) {
    this.fileSystem = fileSystem;
    this.seeds = seeds;
    this.check = check;
  }

  @Override
  public void before(Operation operation) {
    if (operation.kind().changes()) {
      cut();
      last = describe(operation);
    }
  }

  private static String describe(Operation operation) {
    String what =
        operation.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ')
            + " "
            + operation.name().replaceFirst("^/", "");
    return switch (operation.kind()) {
      case WRITE ->
          "%s, %s bytes from offset %s"
              .formatted(what, operation.lengthBytes(), operation.offset());
      case RESIZE -> what + " to " + operation.lengthBytes() + " bytes";
      case SYNC ->
          operation.lengthBytes() == 0
              ? what
              : "%s, only %s bytes from offset %s"
                  .formatted(what, operation.lengthBytes(), operation.offset());
      default -> what;
    };
  }

  /** Checks one crash state per seed, or a single state if all data is durable. */
  void cut() {
    int copies = fileSystem.disk().unsynced().isEmpty() ? 1 : seeds;
    for (int i = 0; i < copies && failure == null; i++) {
      seed++;
      boolean interrupted = Thread.interrupted(); // that is meant for the body
      fileSystem.checking(true);
      try {
        check.accept(fileSystem.afterPowerLoss(seed));
      } catch (Throwable e) { // also what a check of JUnit's throws, and a stack that overflows
        failure = new AssertionError(report(e), e);
      } finally {
        fileSystem.checking(false);
        if (interrupted) {
          Thread.currentThread().interrupt();
        }
      }
    }
  }

  private String report(Throwable e) {
    StringJoiner lines = new StringJoiner("\n  ");
    lines.add("Power lost after: %s (seed=%s). The check failed: %s".formatted(last, seed, e));
    lines.add("Not synced at that moment:");
    fileSystem.disk().unsynced().forEach(item -> lines.add("  " + item));
    lines.add("Found afterwards:");
    found().forEach(item -> lines.add("  " + item));
    return lines.toString();
  }

  /** The files that a power loss leaves, with their sizes. */
  private List<String> found() {
    List<String> found = new ArrayList<>();
    try {
      list(fileSystem.afterPowerLoss(seed), "", found);
    } catch (IOException e) {
      found.add(e.toString());
    }
    return found.isEmpty() ? List.of("no file") : found;
  }

  /** Bypasses the provider, so that permissions hide nothing. */
  private static void list(PowerLossFileSystem copy, String directory, List<String> found)
      throws IOException {
    for (String name : copy.disk().list(directory).reversed()) {
      String path = directory.isEmpty() ? name : directory + "/" + name;
      SimDisk.Entry entry = copy.disk().entry(path);
      String target = copy.metadata().get(entry).linkTarget();
      if (entry.isDirectory()) {
        found.add(path + "/");
        list(copy, path, found);
      } else {
        found.add(path + (target == null ? ", " + entry.sizeBytes() + " bytes" : " -> " + target));
      }
    }
  }

  /** Throws the failure of a check, if there was one; the body's own error may result from it. */
  void throwFailure(Throwable ofBody) {
    if (failure != null) {
      if (ofBody != null) {
        failure.addSuppressed(ofBody);
      }
      throw failure;
    }
  }
}
