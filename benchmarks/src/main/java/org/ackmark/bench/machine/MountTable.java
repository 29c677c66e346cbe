package org.ackmark.bench.machine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The mounts that this process sees, in the order of mounting.
 *
 * @param reachable those that no mount on a directory above them covers
 */
record MountTable(List<Mount> mounts, List<Mount> reachable) {
  private static final Pattern OCTAL = Pattern.compile("\\\\([0-7]{3})");

  static MountTable read(KernelFiles files) {
    return read(files.proc().resolve("self/mountinfo"));
  }

  static MountTable read(Path mountinfo) {
    List<Node> nodes = new ArrayList<>();
    for (String line : KernelFiles.lines(mountinfo)) {
      String[] ids = line.strip().split(" +", 3);
      parse(line).ifPresent(mount -> nodes.add(new Node(ids[0], ids[1], mount)));
    }
    return new MountTable(nodes.stream().map(Node::mount).toList(), reachable(nodes));
  }

  private record Node(String id, String parent, Mount mount) {}

  /** A mount is covered with its parent, or by a sibling above it. The root covers nothing. */
  private static List<Mount> reachable(List<Node> nodes) {
    Set<String> places = new HashSet<>();
    nodes.forEach(node -> places.add(node.parent + node.mount.point()));
    Set<String> covered = new HashSet<>();
    for (Node node : nodes) {
      Path point = node.mount.point();
      if (covered.contains(node.parent)
          || IntStream.range(1, point.getNameCount())
              .anyMatch(names -> places.contains(node.parent + "/" + point.subpath(0, names)))) {
        covered.add(node.id);
      }
    }
    return nodes.stream().filter(node -> !covered.contains(node.id)).map(Node::mount).toList();
  }

  /**
   * Returns the mount that holds {@code directory}: the deepest, and the last of several at one
   * path.
   */
  Optional<Mount> holding(Path directory) {
    Path path = real(directory);
    Mount best = null;
    for (Mount mount : reachable) {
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
    } catch (IOException e) {
      Path path = directory.toAbsolutePath().normalize();
      return path.getParent() == null ? path : real(path.getParent()).resolve(path.getFileName());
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
