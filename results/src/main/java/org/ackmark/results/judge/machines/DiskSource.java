package org.ackmark.results.judge.machines;

import java.util.Arrays;
import java.util.List;

/**
 * The benchmark results of one disk, with the path from which they were read. Immutable.
 *
 * @param place the path of the run, as the user would write it
 * @param home if the host name was derived from a directory or archive name, the absolute path of
 *     the parent of that directory or archive; otherwise null
 */
record DiskSource(MeasuredDisk disk, String place, String home) {
  /**
   * Returns a copy whose host name is made unique by a path prefix, such as {@code a/my-run} beside
   * {@code b/my-run}. Equal directory names in different places do not imply the same machine.
   */
  DiskSource apartFrom(List<DiskSource> all) {
    List<DiskSource> namesakes =
        all.stream()
            .filter(other -> home != null && other.home != null && !other.home.equals(home))
            .filter(other -> other.disk.host().equals(disk.host()))
            .toList();
    if (namesakes.isEmpty()) {
      return this;
    }
    int folders = namesakes.stream().mapToInt(this::foldersToTell).max().orElseThrow();
    return new DiskSource(disk.withHost(end(folders) + "/" + disk.host()), place, home);
  }

  /** Returns whether both hold one run, under whatever names. */
  boolean isSameRun(DiskSource other) {
    return disk.equals(other.disk.withHost(disk.host()));
  }

  private int foldersToTell(DiskSource other) {
    int folders = 1;
    while (folders < names().size() && end(folders).equals(other.end(folders))) {
      folders++;
    }
    return folders;
  }

  private String end(int folders) {
    List<String> names = names();
    return String.join("/", names.subList(Math.max(0, names.size() - folders), names.size()));
  }

  private List<String> names() {
    return Arrays.asList(home.split("/"));
  }
}
