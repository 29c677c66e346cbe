package org.ackmark.results.judge.machines;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.store.ArchiveFormat;
import org.ackmark.results.store.Contents;
import org.ackmark.results.store.FoundRun;
import org.ackmark.results.store.RunArchive;

/**
 * Loads benchmark results for the disk ranking. The input can be the directory of one run, or a
 * directory that contains runs and archived runs. A tar or zip archive of such a directory is also
 * accepted. Anything excluded from the ranking is reported with a reason. Not thread-safe.
 */
public final class MachinesReader {
  /** The names of recorded runs have a date before the machine's name. */
  private static final Pattern DATE = Pattern.compile("^\\d{4}-\\d{2}-\\d{2}-(?=.)");

  /** An archive can be made to hold itself. */
  private static final int MAX_ARCHIVES_DEEP = 3;

  private final List<DiskSource> sources = new ArrayList<>();
  private final List<String> leftOut = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  /**
   * A directory or an archive that is being read.
   *
   * @param label the user's name for the machine; null if there is none
   * @param shown its path as the user would write it
   * @param absolute its absolute path, which continues into archives
   * @param naming rewrites an error in an unpacked file so that it names the archives around it
   * @param depth the number of archives that were opened to get here
   */
  private record Place(
      String label,
      String shown,
      String absolute,
      UnaryOperator<ResultsException> naming,
      int depth) {
    Place at(String within) {
      return within.isEmpty()
          ? this
          : new Place(label, shown + "/" + within, absolute + "/" + within, naming, depth);
    }

    Place opened(RunArchive archive) {
      return new Place(label, shown, absolute, e -> naming.apply(archive.named(e)), depth + 1);
    }

    String name() {
      return absolute.substring(absolute.lastIndexOf('/') + 1);
    }

    String home() {
      return absolute.substring(0, absolute.lastIndexOf('/') + 1);
    }
  }

  /**
   * Reads and adds the runs at a path.
   *
   * @param label the user's name for the machine; null if there is none
   */
  public void add(String label, Path path) {
    String absolute = path.toAbsolutePath().normalize().toString();
    Place place = new Place(label, path.toString(), absolute, UnaryOperator.identity(), 0);
    int errors = leftOut.size();
    try {
      List<DiskSource> found = read(path, place);
      found.forEach(this::addUnlessCopy);
      if (found.isEmpty() && leftOut.size() == errors) {
        leftOut.add(path + ": contains no benchmark run");
      }
    } catch (ResultsException e) {
      leftOut.add(e.getMessage());
    }
  }

  /** Returns the runs that could be read, with their copies; throws if the path itself can't be. */
  private List<DiskSource> read(Path path, Place place) {
    if (!Files.isRegularFile(path)) {
      return readAll(Contents.of(path), place);
    }
    if (place.depth == MAX_ARCHIVES_DEEP) {
      throw new ResultsException(
          path, "is nested in too many archives: unpack the outer archives first");
    }
    try (RunArchive archive = new RunArchive(path)) {
      return readAll(archive.contents(), place.opened(archive));
    }
  }

  private List<DiskSource> readAll(Contents contents, Place place) {
    int errors = leftOut.size();
    List<String> others = new ArrayList<>(contents.others());
    List<DiskSource> packed = new ArrayList<>();
    for (Contents.Packed archive : contents.archives()) {
      int errorsBefore = leftOut.size();
      try {
        List<DiskSource> inner = read(archive.file(), place.at(archive.within()));
        packed.addAll(inner);
        if (inner.isEmpty() && leftOut.size() == errorsBefore) {
          others.add(archive.within());
        }
      } catch (ResultsException e) {
        // The user has not named this archive, and it may hold anything, such as logs.
        notes.add("left out " + place.naming.apply(e).getMessage());
      }
    }
    List<DiskSource> found = withRuns(packed, contents.runs(), place);
    if ((!found.isEmpty() || leftOut.size() > errors) && !others.isEmpty()) {
      notes.add(
          "left out entries of %s that contain no benchmark run: %s"
              .formatted(place.shown, String.join(", ", others)));
    }
    return found;
  }

  /**
   * Returns the packed runs of a place and its unpacked ones. A run that is alone there, but for
   * packed copies of itself, is named after the place.
   */
  private List<DiskSource> withRuns(List<DiskSource> packed, List<FoundRun> runs, Place place) {
    List<DiskSource> found = new ArrayList<>(packed);
    for (FoundRun run : runs) {
      Place own = place.at(run.within());
      Optional<DiskSource> source = readRun(run, own, own);
      boolean alone =
          runs.size() == 1
              && source.filter(one -> packed.stream().allMatch(one::isSameRun)).isPresent();
      if (alone && !DATE.matcher(run.name()).find()) {
        return readRun(run, own, place).map(one -> withCopies(one, packed)).orElse(packed);
      }
      source.ifPresent(found::add);
    }
    return found;
  }

  private static List<DiskSource> withCopies(DiskSource original, List<DiskSource> copies) {
    List<DiskSource> all = new ArrayList<>(List.of(original));
    copies.forEach(copy -> all.add(new DiskSource(original.disk(), copy.place(), original.home())));
    return all;
  }

  private Optional<DiskSource> readRun(FoundRun run, Place place, Place namedAfter) {
    String name = DATE.matcher(ArchiveFormat.withoutEnding(namedAfter.name())).replaceFirst("");
    try {
      MeasuredDisk disk = MeasuredDisk.read(run, place.label, name);
      String home = place.label == null && disk.host().equals(name) ? namedAfter.home() : null;
      return Optional.of(new DiskSource(disk, place.shown, home));
    } catch (ResultsException e) {
      leftOut.add(place.naming.apply(e).getMessage());
      return Optional.empty();
    }
  }

  private void addUnlessCopy(DiskSource source) {
    sources.stream()
        .filter(earlier -> earlier.disk().equals(source.disk()))
        .findFirst()
        .ifPresentOrElse(
            same ->
                notes.add(
                    "left out %s: it is the same run as %s"
                        .formatted(source.place(), same.place())),
            () -> sources.add(source));
  }

  private List<DiskSource> named() {
    return sources.stream().map(source -> source.apartFrom(sources)).toList();
  }

  /** Returns the disks that could be read, in the order in which they were added. */
  public List<MeasuredDisk> disks() {
    return named().stream().map(DiskSource::disk).toList();
  }

  /**
   * Returns the prices by the hosts of {@link #disks}. A host such as {@code jan/db1}, whose
   * directory prefix only makes the name unique, has the price of {@code db1} unless it has its
   * own.
   */
  public Map<String, Price> pricesOfHosts(Map<String, Price> given) {
    Map<String, Price> prices = new HashMap<>(given);
    for (DiskSource source : sources) {
      prices.computeIfAbsent(
          source.apartFrom(sources).disk().host(), _ -> given.get(source.disk().host()));
    }
    return prices;
  }

  /** Returns whether a host had this name before duplicate names were made unique. */
  public boolean foundHost(String name) {
    return sources.stream().anyMatch(source -> source.disk().host().equals(name));
  }

  /** Returns one sentence for each run, and each path that was added, that could not be read. */
  public List<String> leftOut() {
    return List.copyOf(leftOut);
  }

  /** Returns notes on entries that were excluded without an error. */
  public List<String> notes() {
    List<DiskSource> named = named();
    List<String> all = new ArrayList<>(notes);
    for (DiskSource source : named) {
      named.stream()
          .filter(other -> other.disk().supersedes(source.disk()))
          .max(Comparator.comparing(other -> other.disk().run().startedAt()))
          .ifPresent(newest -> all.add(superseded(source, newest)));
    }
    return all;
  }

  private static String superseded(DiskSource older, DiskSource newest) {
    return ("left out %s: %s is a newer run of host '%s' and its disk; to show both, prefix each"
            + " path with its own HOST=")
        .formatted(older.place(), newest.place(), older.disk().host());
  }
}
