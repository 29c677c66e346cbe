package org.ackmark.wal.sim;

import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

/**
 * The directory tree of the simulated disk: the durable entries, the currently visible entries, and
 * the unsynced directory operations.
 */
final class Names {
  private final Link top;
  private final TreeMap<Place, Link> durable = new TreeMap<>();
  private final TreeMap<Place, Link> visible = new TreeMap<>();
  private final List<Change> changes = new ArrayList<>();

  Names(Link top) {
    this.top = top;
  }

  /**
   * The names in a directory in descending order, so that no caller relies on an ascending list.
   */
  List<String> list(String directory, Predicate<Link> wanted) throws FileSystemException {
    Link link = get(directory);
    if (!link.isDirectory()) {
      throw new NotDirectoryException(directory);
    }
    return in(link).values().stream()
        .filter(wanted)
        .map(found -> found.place().name())
        .toList()
        .reversed();
  }

  private SortedMap<Place, Link> in(Link directory) {
    return visible.subMap(new Place(directory, ""), new Place(directory, "\uffff"));
  }

  Collection<Link> links() {
    return visible.values();
  }

  /** Every link that a crash may leave, in a fixed order. */
  Set<Link> reachable() {
    Set<Link> links = new LinkedHashSet<>(durable.values());
    links.addAll(visible.values());
    changes.forEach(c -> links.add(c.link()));
    return links;
  }

  LongStream issues() {
    return changes.stream().mapToLong(Change::issue);
  }

  /** The changes that are not durable, each in a few words. */
  List<String> unsynced() {
    return changes.stream().map(Change::toString).toList();
  }

  /** Where a path leads, whether there is a file or not. */
  Place place(String path) throws FileSystemException {
    if (isTop(path)) {
      throw new FileAlreadyExistsException(path);
    }
    int slash = path.lastIndexOf('/');
    Link directory = slash < 0 ? top : get(path.substring(0, slash));
    if (!directory.isDirectory()) {
      throw new NotDirectoryException(path);
    }
    return new Place(directory, path.substring(slash + 1));
  }

  private static boolean isTop(String path) {
    return path.isEmpty() || path.equals(".");
  }

  boolean has(Place place) {
    return visible.containsKey(place);
  }

  Link get(String path) throws FileSystemException {
    if (isTop(path)) {
      return top;
    }
    Link link = visible.get(place(path));
    if (link == null) {
      throw new NoSuchFileException(path);
    }
    return link;
  }

  boolean isEmpty(Link link) {
    return in(link).isEmpty();
  }

  void add(Change change) {
    changes.add(change);
    change.apply(visible);
    if (change.to() != null) {
      change.link().place(change.to());
    }
  }

  /** Makes these changes durable. Changes that were lost before stay lost. */
  void sync(Set<Change> synced) {
    synced.forEach(c -> c.apply(durable));
    lose(synced);
  }

  void stage(Set<Change> staged) {
    changes.replaceAll(c -> staged.contains(c) ? c.in(Layer.DEVICE) : c);
  }

  void lose(Set<Change> lost) {
    if (lost.size() == changes.size()) {
      changes.clear();
    } else {
      changes.removeAll(lost);
    }
  }

  /** The changes up to {@code issue}, in their order. */
  Set<Change> upTo(long issue) {
    return new LinkedHashSet<>(
        changes.subList(0, (int) issues().takeWhile(i -> i <= issue).count()));
  }

  /**
   * The changes up to {@code issue} that put a name into this directory or removed one, in their
   * order, with the earlier ones of the same files, and those in directories that are deleted.
   */
  Set<Change> upTo(long issue, Link directory) {
    Set<Link> directories = new HashSet<>(Set.of(directory));
    Set<Link> settled = new HashSet<>();
    List<Change> found = new ArrayList<>();
    for (Change change : List.copyOf(upTo(issue)).reversed()) {
      if (directories.contains(change.directory()) || settled.contains(change.link())) {
        settled.add(change.link());
        if (change.to() == null) {
          directories.add(change.link());
        }
        found.add(change);
      }
    }
    return new LinkedHashSet<>(found.reversed());
  }

  /** Makes the creation of a file and of its hard links durable, and all earlier changes. */
  void syncCreation(Inode inode) {
    changes.reversed().stream()
        .filter(c -> c.creates(inode))
        .findFirst()
        .ifPresent(c -> sync(upTo(c.issue())));
  }

  /** {@code twins} maps each link to its state after the crash. */
  Names after(CrashSampler draw, UnaryOperator<Link> twins) {
    Names found = new Names(twins.apply(top));
    copy(durable, found.durable, twins);
    if (draw.crashClass() == CrashClass.PROCESS) {
      copy(visible, found.visible, twins);
      changes.forEach(c -> found.changes.add(c.of(twins)));
      return found;
    }
    found.visible.putAll(found.durable);
    for (Change survivor : draw.survivors(changes)) {
      found.add(survivor.of(twins).in(Layer.DEVICE));
    }
    found.dropUnreachable();
    if (draw.crashClass() == CrashClass.POWER) {
      found.changes.clear();
      found.durable.clear();
      found.durable.putAll(found.visible);
    }
    return found;
  }

  private static void copy(
      Map<Place, Link> names, Map<Place, Link> copy, UnaryOperator<Link> twins) {
    names.forEach((place, link) -> {
      Link twin = twins.apply(link);
      twin.place(place.of(twins));
      copy.put(twin.place(), twin);
    });
  }

  /** A crash that loses a directory's name loses all that is in it. */
  private void dropUnreachable() {
    Set<Link> reached = new HashSet<>();
    reach(top, reached);
    if (reached.size() < visible.size()) {
      visible.values().retainAll(reached);
    }
  }

  private void reach(Link directory, Set<Link> reached) {
    in(directory)
        .forEach((place, link) -> {
          link.place(place);
          reached.add(link);
          if (link.isDirectory()) {
            reach(link, reached);
          }
        });
  }

  /**
   * A directory operation.
   *
   * @param from the name that is removed; null for a creation
   * @param to the name that is added; null for a deletion
   */
  record Change(Place from, Place to, Link link, long issue, Layer layer) implements Pending {

    /** The directory whose sync makes it durable. A file moves when its new directory is synced. */
    Link directory() {
      return to == null ? from.directory() : to.directory();
    }

    boolean creates(Inode inode) {
      return from == null && link.inode() == inode;
    }

    Change in(Layer other) {
      return new Change(from, to, link, issue, other);
    }

    Change of(UnaryOperator<Link> twins) {
      return new Change(
          from == null ? null : from.of(twins),
          to == null ? null : to.of(twins),
          twins.apply(link),
          issue,
          layer);
    }

    /** A link keeps at most one name, even if earlier operations were dropped. */
    void apply(Map<Place, Link> names) {
      if (to == null) {
        names.remove(from, link);
      } else {
        names.values().removeIf(other -> other == link);
        names.put(to, link);
      }
    }

    @Override
    public String toString() {
      if (from == null) {
        return "creation of " + to.path();
      }
      return to == null
          ? "deletion of " + from.path()
          : "rename of %s to %s".formatted(from.path(), to.path());
    }
  }
}
