package org.ackmark.bench.session;

import java.util.Locale;
import java.util.function.LongSupplier;
import org.ackmark.results.text.TableStyle;

/**
 * Shows the progress of a benchmark run. A terminal gets a bar and a status line, which change only
 * between measurements. A log gets a line for each measurement, or for each block. The remaining
 * time is estimated from the planned durations at first, and later from the actual durations of the
 * completed measurements.
 */
public final class ProgressLine {
  private static final int BAR_CELLS = 24;

  private final RunConsole console;
  private final LongSupplier clockNs;
  private final double plannedNs;
  private final long createdNs;
  private int total;
  private long startNs; // of the first observation
  private long lastEndNs; // of an observation, or the start
  private int before; // observations of earlier attempts at the run
  private int done;
  private long earlierNs;
  private long laterNs;
  private String lastResult = "";

  /**
   * Creates the line. Its bar stays until the run ends.
   *
   * @param total number of observations; 0 if not known
   * @param plannedNs planned time of all observations
   */
  public ProgressLine(RunConsole console, int total, double plannedNs) {
    this(console, total, plannedNs, System::nanoTime);
  }

  ProgressLine(RunConsole console, int total, double plannedNs, LongSupplier clockNs) {
    this.console = console;
    this.total = total;
    this.plannedNs = plannedNs;
    this.clockNs = clockNs;
    createdNs = clockNs.getAsLong();
    startNs = createdNs;
    lastEndNs = createdNs;
    console.showBar(style -> bar(style) + style.printable(lastResult));
  }

  /** Corrects the number of observations that are still to come. */
  public void expect(int left) {
    total = done + left;
  }

  /** Leaves the time so far out of the estimate, because it was spent on preparations. */
  public void restartClock() {
    startNs = clockNs.getAsLong();
    lastEndNs = startNs;
    earlierNs = 0;
  }

  /** Adds the time of the preparations, which end with {@link #restartClock}, to what is left. */
  public ProgressLine precededBy(long ns) {
    earlierNs = ns;
    return this;
  }

  /** Adds the time of what follows the observations to the time that is left. */
  public ProgressLine followedBy(long ns) {
    laterNs = ns;
    return this;
  }

  public void begin(String title) {
    console.overwrite(title);
  }

  public void end(String title, String found) {
    count(found);
    String head = total < done ? "[" + done + "]" : "[" + done + "/" + total + "] " + left() + " |";
    console.progress(title, head + " " + title + " | " + found);
  }

  /** Like {@link #end}, but only a terminal shows it. */
  public void endWithinBlock(String title, String found) {
    count(found);
    console.overwrite(title);
  }

  private void count(String found) {
    done++;
    lastEndNs = clockNs.getAsLong();
    lastResult = " | last: " + found;
  }

  public void endBlock(String title) {
    console.progress(title + " done", title + " done" + (total == 0 ? "" : ", " + left()));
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
    console.notes().println(sentence);
  }

  public void clear() {
    console.overwrite("");
  }

  /** A run that takes longer than planned keeps its last cell empty, and names no time. */
  private String bar(TableStyle style) {
    double spentNs = clockNs.getAsLong() - createdNs;
    double leftNs = leftNs();
    int full = (int) Math.min(BAR_CELLS - 1, BAR_CELLS * spentNs / Math.max(1, spentNs + leftNs));
    String cells =
        style.unicode()
            ? "█".repeat(full) + "░".repeat(BAR_CELLS - full)
            : "[" + "#".repeat(full) + "-".repeat(BAR_CELLS - full) + "]";
    return leftNs == 0 ? cells : cells + " " + (total == 0 ? "up to " : "") + left();
  }

  private double leftNs() {
    long nowNs = clockNs.getAsLong();
    if (total == 0) {
      return Math.max(0, earlierNs + plannedNs + laterNs - (nowNs - startNs));
    }
    double eachNs =
        done == before ? plannedNs / total : (lastEndNs - startNs) / (double) (done - before);
    double restNs = eachNs * Math.max(0, total - done);
    return Math.max(0, earlierNs + restNs + laterNs - (nowNs - lastEndNs));
  }

  private String left() {
    long seconds = Math.round(leftNs() / 1e9);
    return seconds < 60
        ? "~" + seconds + "s left"
        : String.format(Locale.ROOT, "~%dm%02ds left", seconds / 60, seconds % 60);
  }
}
