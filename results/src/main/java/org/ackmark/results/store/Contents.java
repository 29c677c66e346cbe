package org.ackmark.results.store;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.results.model.ResultsException;

/**
 * The benchmark runs, nested archives and other entries found in a directory or archive, sorted by
 * name. The search does not descend into a run's directory. Immutable.
 *
 * @param runs the benchmark runs
 * @param archives the archives, which may hold more
 * @param others the relative paths of all other entries, such as crash test runs
 */
public record Contents(List<FoundRun> runs, List<Packed> archives, List<String> others) {
  /** Runs copied from a server may be in db1/ackmark/results/runs below the named directory. */
  private static final int MAX_LEVELS = 6;

  private static final Contents NONE = new Contents(List.of(), List.of(), List.of());

  /**
   * An archive that was found.
   *
   * @param within its path relative to the searched directory or archive, with slashes
   * @param file the location of its bytes
   */
  public record Packed(String within, Path file) {}

  public Contents {
    runs = List.copyOf(runs);
    archives = List.copyOf(archives);
    others = List.copyOf(others);
  }

  /**
   * Searches a directory, which may be a run itself.
   *
   * @throws ResultsException if the path is not a directory
   */
  public static Contents of(Path folder) {
    if (!Files.isDirectory(folder)) {
      throw new ResultsException(folder, "no such directory or archive");
    }
    return at(folder, "", MAX_LEVELS);
  }

  private static Contents at(Path path, String within, int levels) {
    if (!Files.isDirectory(path)) {
      return Files.isRegularFile(path) && ArchiveFormat.isNamedSo(name(path))
          ? new Contents(List.of(), List.of(new Packed(within, path)), List.of())
          : NONE;
    }
    if (FoundRun.isRun(path)) {
      return StoredRun.ofCrashTest(path) ? NONE : run(path, within);
    }
    try {
      return levels == 0 ? NONE : below(path, within, levels);
    } catch (ResultsException _) {
      return run(path, within); // may be a run; reading it will report the error
    }
  }

  private static Contents below(Path folder, String within, int levels) {
    List<FoundRun> runs = new ArrayList<>();
    List<Packed> archives = new ArrayList<>();
    List<String> others = new ArrayList<>();
    for (Path entry : RunDirectory.entries(folder, _ -> true)) {
      String path = within.isEmpty() ? name(entry) : within + "/" + name(entry);
      Contents inner = at(entry, path, levels - 1);
      runs.addAll(inner.runs);
      archives.addAll(inner.archives);
      if (!inner.runs.isEmpty() || !inner.archives.isEmpty()) {
        others.addAll(inner.others);
      } else if (!name(entry).startsWith(".")) {
        others.add(path);
      }
    }
    return new Contents(runs, archives, others);
  }

  private static Contents run(Path folder, String within) {
    return new Contents(List.of(new FoundRun(name(folder), within, folder)), List.of(), List.of());
  }

  private static String name(Path path) {
    Path name = path.toAbsolutePath().normalize().getFileName();
    return name == null ? path.toString() : name.toString();
  }
}
