package org.ackmark.bench.session;

import java.util.Locale;

/**
 * Shows the progress of a benchmark run. On a terminal, it updates a single line in place.
 * Otherwise it prints a new line for each measurement, or for each block. The remaining time is
 * estimated from the planned durations at first, and later from the actual durations of the
 * completed measurements.
 */
public final class ProgressLine {
  private final RunConsole console;
  private int total;
  private final double plannedNs;
  private long startNs = System.nanoTime();
  private int before; // observations of earlier attempts at the run
  private int done;
  private long laterNs;
  private String lastResult = "";

  /**
   * Creates the line.
   *
   * @param total number of observations; 0 if not known
   * @param plannedNs planned time of the whole run
   */
  public ProgressLine(RunConsole console, int total, double plannedNs) {
    this.console = console;
    this.total = total;
    this.plannedNs = plannedNs;
  }

  /** Corrects the number of observations that are still to come. */
  public void expect(int left) {
    total = done + left;
  }

  /** Leaves the time so far out of the estimate, because it was spent on preparations. */
  public void restartClock() {
    startNs = System.nanoTime();
  }

  /** Adds the time of what follows the observations to the time that is left. */
  public ProgressLine followedBy(long ns) {
    laterNs = ns;
    return this;
  }

  public void begin(String title) {
    console.overwrite(line(1 + done, title));
  }

  public void end(String title, String found) {
    done++;
    lastResult = " | " + found;
    console.progress(line(done, title));
  }

  /** Like {@link #end}, but only a terminal shows it. */
  public void endWithinBlock(String title, String found) {
    done++;
    lastResult = " | " + found;
    console.overwrite(line(done, title));
  }

  public void endBlock(String title) {
    console.progress(title + " done" + (total == 0 ? "" : ", " + left()));
  }

  /** Counts an observation that an earlier attempt at the run has made. */
  public void skip() {
    before++;
    done++;
  }

  public void pause(String what) {
    console.overwrite(what);
  }

  public void note(String sentence) {
    clear();
    console.notes().println(sentence);
  }

  public void clear() {
    console.overwrite("");
  }

  private String line(int number, String title) {
    String head =
        total < number ? "[" + number + "]" : "[" + number + "/" + total + "] " + left() + " |";
    return head + " " + title + lastResult;
  }

  private String left() {
    double elapsedNs = System.nanoTime() - startNs;
    double eachNs = done == before ? plannedNs / total : elapsedNs / (done - before);
    long seconds = Math.round((eachNs * (total - done) + laterNs) / 1e9);
    return seconds < 60
        ? "~" + seconds + "s left"
        : String.format(Locale.ROOT, "~%dm%02ds left", seconds / 60, seconds % 60);
  }
}
