package org.ackmark.results.machines;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.ackmark.results.ResultsException;
import org.ackmark.results.files.ArchiveForm;
import org.ackmark.results.files.Contents;
import org.ackmark.results.files.FoundRun;
import org.ackmark.results.files.RunArchive;

/**
 * Reads the disks of runs from a run's folder, a folder of runs and archives, or an archive of
 * either. Whatever it finds is shown in the table, or named with a reason. Not thread-safe.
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
   * A folder or an archive that is being read.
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
    if (!read(path, new Place(label, path.toString(), absolute, UnaryOperator.identity(), 0))) {
      leftOut.add(path + ": holds no run that measured costs");
    }
  }

  /** Returns whether it has found a run, or has reported an error. */
  private boolean read(Path path, Place place) {
    try {
      if (!Files.isRegularFile(path)) {
        return addAll(Contents.of(path), place);
      }
      if (place.depth == MAX_ARCHIVES_DEEP) {
        throw new ResultsException(path, "lies in too many archives: unpack the outer ones first");
      }
      try (RunArchive archive = new RunArchive(path)) {
        return addAll(archive.contents(), place.opened(archive));
      }
    } catch (ResultsException e) {
      leftOut.add(place.naming.apply(e).getMessage());
      return true;
    }
  }

  private boolean addAll(Contents contents, Place place) {
    boolean found = false;
    List<String> others = new ArrayList<>(contents.others());
    for (Contents.Packed archive : contents.archives()) {
      if (read(archive.file(), place.at(archive.within()))) {
        found = true;
      } else {
        others.add(archive.within());
      }
    }
    boolean alone = !found && contents.runs().size() == 1;
    for (FoundRun run : contents.runs()) {
      boolean ofPlace = alone && !DATE.matcher(run.name()).find();
      found = true;
      addRun(run, place.at(run.within()), ofPlace ? place : place.at(run.within()));
    }
    if (found && !others.isEmpty()) {
      notes.add(
          "left out of %s, since no run that measured costs was found there: %s"
              .formatted(place.shown, String.join(", ", others)));
    }
    return found;
  }

  private void addRun(FoundRun run, Place place, Place namedAfter) {
    String name = DATE.matcher(ArchiveForm.withoutEnding(namedAfter.name())).replaceFirst("");
    MeasuredDisk disk;
    try {
      disk = MeasuredDisk.read(run, place.label, name);
    } catch (ResultsException e) {
      leftOut.add(place.naming.apply(e).getMessage());
      return;
    }
    String home = place.label == null && disk.host().equals(name) ? namedAfter.home() : null;
    sources.stream()
        .filter(earlier -> earlier.disk().equals(disk))
        .findFirst()
        .ifPresentOrElse(
            same ->
                notes.add(
                    "left out %s: it is the same run as %s".formatted(place.shown, same.place())),
            () -> sources.add(new DiskSource(disk, place.shown, home)));
  }

  private List<DiskSource> named() {
    return sources.stream().map(source -> source.apartFrom(sources)).toList();
  }

  /** Returns the disks that could be read, in the order in which they were added. */
  public List<MeasuredDisk> disks() {
    return named().stream().map(DiskSource::disk).toList();
  }

  /** Returns one sentence for each file that could not be read. */
  public List<String> leftOut() {
    return List.copyOf(leftOut);
  }

  /** Returns sentences about what is not in the table although nothing is wrong with it. */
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
    return ("left out %s: %s is a newer run of host '%s' and its disk; to show both, give each"
            + " its own HOST=")
        .formatted(older.place(), newest.place(), older.disk().host());
  }
}
