package org.ackmark.bench.trace;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ackmark.bench.machine.Mount;
import org.ackmark.bench.trace.FileCall.Flag;
import org.ackmark.bench.trace.FileCall.Kind;

/**
 * Collects the traced system calls that affect one directory tree, and records why the trace may be
 * incomplete. Not thread-safe.
 */
final class CallCollector implements CallListener {
  /** The number of calls that take about 25 MiB. */
  static final int MAX_CALLS = 250_000;

  private static final Set<Kind> NEED_A_PATH = Set.of(Kind.RENAME, Kind.UNLINK, Kind.RMDIR);

  private final String folder;
  private final List<Mount> mounts;
  private final int maxCalls;
  private final List<FileCall> calls = new ArrayList<>();
  private final Map<String, String> relativePaths = new HashMap<>(); // lets calls share a string
  private long omitted;
  private boolean cutNames;
  private boolean hiddenFlags;
  private boolean garbledNames;

  /**
   * Creates a collector.
   *
   * @param folder absolute path without symbolic links
   * @param mounts tell which file system a {@code syncfs} syncs
   */
  CallCollector(String folder, List<Mount> mounts, int maxCalls) {
    this.folder = folder;
    this.mounts = mounts;
    this.maxCalls = maxCalls;
  }

  @Override
  public void returned(FileCall call, Inode file) {
    if (call.path().isEmpty() && NEED_A_PATH.contains(call.kind())) {
      return; // it may be anywhere, and is counted among the unnamed calls
    }
    if (call.has(Flag.CUT_NAME)) {
      cutNames |= mayBeInFolder(call.path()) || mayBeInFolder(call.newPath());
    }
    if (call.path().isEmpty() || isIn(folder, call.path()) || isIn(folder, call.newPath())) {
      hiddenFlags |= call.has(Flag.HIDDEN_FLAGS);
      garbledNames |= KernelPaths.isGarbled(call.path()) || KernelPaths.isGarbled(call.newPath());
      add(call, call.path());
    } else if (call.kind() == Kind.SYNC_ALL && device(call.path()).equals(device(folder))) {
      add(call, folder);
    }
  }

  private void add(FileCall call, String path) {
    if (calls.size() == maxCalls) {
      omitted++;
    } else {
      calls.add(call.at(relative(path), relative(call.newPath())));
    }
  }

  private static boolean isIn(String above, String path) {
    return path.startsWith(above)
        && (path.length() == above.length()
            || above.equals("/")
            || path.charAt(above.length()) == '/');
  }

  private boolean mayBeInFolder(String path) {
    return isIn(folder, path)
        || (path.endsWith(KernelPaths.CUT)
            && folder.startsWith(path.substring(0, path.length() - KernelPaths.CUT.length())));
  }

  private String relative(String path) {
    if (!isIn(folder, path)) {
      return path;
    }
    return relativePaths.computeIfAbsent(
        path, _ -> path.equals(folder) ? "." : path.substring(folder.length() + 1));
  }

  private String device(String path) {
    return mounts.reversed().stream() // a later mount covers an earlier one
        .filter(mount -> isIn(mount.point().toString(), path))
        .max(Comparator.comparingInt(mount -> mount.point().getNameCount()))
        .map(Mount::device)
        .orElse("");
  }

  /** Returns whether events lacked something that {@link PausedPaths} can read. */
  boolean lackedArguments() {
    return cutNames || hiddenFlags || garbledNames;
  }

  /**
   * Returns the calls.
   *
   * @param lostEvents number of events that the kernel dropped
   * @param forgottenFiles number of files that may have got a second number
   */
  RecordedCalls result(long lostEvents, long forgottenFiles) {
    List<String> gaps = new ArrayList<>();
    if (lostEvents > 0) {
      gaps.add("the kernel dropped %s trace events".formatted(lostEvents));
    }
    if (omitted > 0) {
      gaps.add(
          "only the first %s of %s system calls were recorded"
              .formatted(maxCalls, maxCalls + omitted));
    }
    if (forgottenFiles > 0) {
      gaps.add("the program used more files than the trace can track");
    }
    if (cutNames) {
      gaps.add(
          "the kernel truncated traced paths longer than %s bytes"
              .formatted(KernelPaths.MAX_BYTES));
    }
    if (hiddenFlags) {
      gaps.add("the kernel trace does not include the flags of openat2");
    }
    return new RecordedCalls(calls, "", String.join("; ", gaps));
  }
}
