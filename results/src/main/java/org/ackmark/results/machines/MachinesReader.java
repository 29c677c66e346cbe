package org.ackmark.results.machines;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.ackmark.results.ResultsException;
import org.ackmark.results.files.FoundRun;
import org.ackmark.results.files.RunArchive;

/**
 * Reads the disks of runs from a run's folder, a folder of runs, or an archive of either.
 * Unreadable runs are left out with a reason. Not thread-safe.
 */
public final class MachinesReader {
  private static final Pattern ENDING = Pattern.compile("(?i)\\.(tar|tgz|zip)(\\.\\w+)?$");

  /** The names of recorded runs have a date before the machine's name. */
  private static final Pattern DATE = Pattern.compile("^\\d{4}-\\d{2}-\\d{2}-(?=.)");

  private final List<MeasuredDisk> disks = new ArrayList<>();
  private final List<String> leftOut = new ArrayList<>();

  /**
   * Reads and adds the runs at a path.
   *
   * @param label the user's name for the machine; null if there is none
   */
  public void add(String label, Path place) {
    try {
      if (Files.isRegularFile(place)) {
        try (RunArchive archive = new RunArchive(place)) {
          addAll(
              archive.runs(), label, ENDING.matcher(name(place)).replaceFirst(""), archive::named);
        }
      } else {
        addAll(FoundRun.in(place), label, name(place), UnaryOperator.identity());
      }
    } catch (ResultsException e) {
      leftOut.add(e.getMessage());
    }
  }

  private void addAll(
      List<FoundRun> runs, String label, String place, UnaryOperator<ResultsException> naming) {
    for (FoundRun run : runs) {
      boolean ofPlace = runs.size() == 1 && !DATE.matcher(run.name()).find();
      String name = DATE.matcher(ofPlace ? place : run.name()).replaceFirst("");
      try {
        disks.add(MeasuredDisk.read(run, label, name));
      } catch (ResultsException e) {
        leftOut.add(naming.apply(e).getMessage());
      }
    }
  }

  private static String name(Path place) {
    Path name = place.toAbsolutePath().normalize().getFileName();
    return name == null ? place.toString() : name.toString();
  }

  /** Returns the disks that could be read, in the order in which they were added. */
  public List<MeasuredDisk> disks() {
    return List.copyOf(disks);
  }

  /** Returns one sentence for each file that could not be read. */
  public List<String> leftOut() {
    return List.copyOf(leftOut);
  }
}
