package org.ackmark.bench.machine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The mounts that this process sees, in the order of mounting. */
record MountTable(List<Mount> mounts) {
  private static final Pattern OCTAL = Pattern.compile("\\\\([0-7]{3})");

  static MountTable read(KernelFiles files) {
    return read(files.proc().resolve("self/mountinfo"));
  }

  static MountTable read(Path mountinfo) {
    return new MountTable(
        KernelFiles.lines(mountinfo).stream().flatMap(line -> parse(line).stream()).toList());
  }

  /**
   * Returns the mount that holds {@code directory}: the deepest, and the last of several at one
   * path.
   */
  Optional<Mount> holding(Path directory) {
    Path path = real(directory);
    Mount best = null;
    for (Mount mount : mounts) {
      boolean deeper = best == null || mount.point().getNameCount() >= best.point().getNameCount();
      if (path.startsWith(mount.point()) && deeper) {
        best = mount;
      }
    }
    return Optional.ofNullable(best);
  }

  List<Mount> ofType(String type) {
    return mounts.stream().filter(m -> m.type().equals(type)).toList();
  }

  private static Path real(Path directory) {
    try {
      return directory.toRealPath();
    } catch (IOException | SecurityException e) {
      return directory.toAbsolutePath().normalize();
    }
  }

  private static Optional<Mount> parse(String line) {
    int separator = line.indexOf(" - ");
    if (separator < 0) {
      return Optional.empty();
    }
    String[] left = line.substring(0, separator).strip().split(" +", -1);
    String[] right = line.substring(separator + 3).strip().split(" +", -1);
    if (left.length < 6 || right.length < 2) {
      return Optional.empty();
    }
    Set<String> options = new LinkedHashSet<>(List.of(left[5].split(",", -1)));
    options.addAll(right.length > 2 ? List.of(right[2].split(",", -1)) : List.of());
    return Optional.of(
        new Mount(
            left[2],
            unescape(left[3]),
            KernelFiles.path(unescape(left[4])),
            right[0],
            unescape(right[1]),
            List.copyOf(options)));
  }

  static String unescape(String text) {
    return OCTAL
        .matcher(text)
        .replaceAll(m -> Matcher.quoteReplacement("" + (char) Integer.parseInt(m.group(1), 8)));
  }
}
