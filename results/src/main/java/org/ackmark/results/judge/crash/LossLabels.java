package org.ackmark.results.judge.crash;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Terms;

/** Words what a crash test lost, for a cell or a sentence. It decides nothing. Pure. */
public final class LossLabels {

  /**
   * Shown if a simulated log lost commits within its limit. Its bytes would understate the loss.
   */
  public static final String BOUNDED = "bounded";

  /** Shown if more was lost than allowed. Capitals stand out without colour. */
  public static final String BROKEN = "BROKEN";

  /** Shown if the log has known flaws, and no other has shown. */
  public static final String FLAWED = "flawed";

  /** Shown if nothing was lost in as many crashes as {@link CrashOutcome#isConclusive} requires. */
  public static final String NONE = Terms.NO_LOSS;

  /**
   * Shown if nothing limits the loss, so that its amount only reflects how often the test made the
   * log sync.
   */
  public static final String UNBOUNDED = Terms.UNBOUNDED_LOSS;

  /** Shown if the amount only reflects the length of the run. */
  public static final String ALL_OF_RUN = "all of run";

  public static final String ALL_OF_RUN_MEANING =
      "At least 3/4 of a run's commits were lost. No limit was seen, so a longer run may lose"
          + " more.";

  /** Shown if nothing was lost, but in too few crashes to be conclusive. */
  public static final String TOO_FEW = "too few";

  public static final String DAMAGED = "damaged";
  public static final String NO_START = "no start";
  public static final String TOO_SLOW = "too slow";
  public static final String TORN = "torn";

  /** Explains why a log that passed its crash test is shown as {@link #UNBOUNDED}. */
  public static final String SYNCS_DROPPED = "this directory drops syncs: run ackmark doctor";

  private LossLabels() {}

  /** Returns a loss for a table's cell: {@code 20 ms}. */
  public static String cell(WorstLoss loss) {
    return switch (loss.kind()) {
      case NONE -> NONE;
      case TOO_FEW -> TOO_FEW;
      case NANOSECONDS -> Quantities.time(loss.amount());
      case MORE_NANOSECONDS -> ">" + Quantities.time(loss.amount());
      case BYTES -> Quantities.size(loss.amount());
      case COMMITS -> Quantities.count(loss.amount(), "commit");
      case SCALED_DOWN -> BOUNDED;
      case WHOLE_RUN -> ALL_OF_RUN;
      case UNBOUNDED -> UNBOUNDED;
      case FLAWED -> FLAWED;
      case BROKEN -> BROKEN;
      case TORN -> TORN;
      case TOO_SLOW -> TOO_SLOW;
      case NO_START -> NO_START;
      case DAMAGED -> DAMAGED;
    };
  }

  /** Returns the same where there is more room. */
  public static String words(WorstLoss loss) {
    return loss.kind() == WorstLoss.Kind.WHOLE_RUN ? "all of the run" : cell(loss);
  }

  /**
   * Returns the cell of a row.
   *
   * @throws IllegalArgumentException if the row has no verdict
   */
  public static String lost(CrashRow row) {
    return cell(WorstLoss.of(row));
  }

  /**
   * Returns the worst loss and the number of states: {@code nothing in 51 crash states}.
   *
   * @throws IllegalArgumentException if the row has no verdict
   */
  public static String found(CrashRow row) {
    WorstLoss loss = WorstLoss.of(row);
    String worst =
        switch (loss.kind()) {
          case FLAWED -> "data to " + knownFlaws(List.of(row)).orElseThrow() + ",";
          case NONE, TOO_FEW -> "nothing";
          case UNBOUNDED -> "an unbounded amount";
          case WHOLE_RUN -> words(loss);
          case BROKEN -> row.outcome().lostNothing() ? "nothing" : "more than its guarantee allows";
          case SCALED_DOWN -> "no more than its scaled-down limit";
          default -> "up to " + words(loss);
        };
    return worst + " in " + Quantities.count(row.outcome().statesDistinct(), "crash state");
  }

  /** Says which crash broke the guarantee, and how; only for a broken row. */
  public static String violation(CrashRow row) {
    return "%s on %s: %s".formatted(row.crashClass().happened(), row.fileSystem(), row.reason());
  }

  /** Returns a phrase such as {@code known flaws: power:torn-tail}; empty if there is none. */
  public static Optional<String> knownFlaws(List<CrashRow> rows) {
    return rows.stream()
        .flatMap(row -> Stream.ofNullable(row.knownFlaws()))
        .flatMap(List::stream)
        .distinct()
        .reduce((some, next) -> some + ", " + next)
        .map("known flaws: "::concat);
  }

  static String breach(Breach breach, LossBound allowed, CrashClass crash) {
    long amount = breach.amount();
    String states = " in " + Quantities.count(amount, "state");
    return switch (breach.kind()) {
      case RECORDS ->
          "lost %s, but guarantees no loss"
              .formatted(
                  crash == CrashClass.SIMULATED // the number only reflects the size of the test
                      ? "acknowledged records"
                      : "up to " + Quantities.count(amount, "acknowledged record"));
      case NANOSECONDS ->
          "lost up to %s, but guarantees at most %s"
              .formatted(Quantities.time(amount), Quantities.time(allowed.ns()));
      case BYTES ->
          String.format(
              Locale.ROOT,
              "lost up to %,d bytes, but guarantees at most %,d",
              amount,
              allowed.bytes());
      case FAILED_CHECK -> "the check failed" + states;
      case LATE_CHECK -> "the check timed out" + states;
      case HOLE -> "a gap in the recovered records" + states;
      case PHANTOM -> "a phantom record" + states;
      case CORRUPT -> "a corrupt record" + states;
      case TORN -> "a torn record after the acknowledged ones" + states;
      case REFUSED_START -> "a failed recovery" + states;
      case LATE_START -> "a recovery timeout" + states;
    };
  }
}
