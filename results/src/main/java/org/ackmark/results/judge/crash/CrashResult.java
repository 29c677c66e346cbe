package org.ackmark.results.judge.crash;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ackmark.results.judge.verdict.StoredVerdict;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.Checks;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Run;
import org.ackmark.results.store.RunDirectory;

/**
 * The result of one crash test run, stored as an element of {@code crash.json}. Crash test results
 * are also copied into the directories of benchmark runs, so each result records its origin: the
 * run name, Ackmark version and command line. Immutable.
 *
 * @param id name of the crash run, which is also the name of its directory
 * @param toolVersion version of Ackmark
 * @param git the commit it was built from; absent outside a checkout
 * @param kernel name and release of the kernel whose file systems were used
 * @param seed seed of every random choice
 * @param command the command line, as a list of arguments
 * @param startedAt when it began
 * @param endedAt when it ended
 * @param workload the workload that all logs were running when they crashed
 * @param rows the data loss for each log, kind of crash and file system
 * @param controls crashes with a known result
 * @param failures the states that violated a guarantee, or the first few of them
 * @param costs the commit performance of the tested programs on the real disk; empty if it was not
 *     measured
 * @param warnings risks that none of the tested crashes exposed, each as a sentence without a full
 *     stop
 * @param answer the verdict on the whole test; absent in older results and in those of other
 *     commands
 * @param covered what the tests covered, each as a phrase. Since 1.10
 */
@RecordBuilder
public record CrashResult(
    String id,
    String toolVersion,
    Run.Git git,
    String kernel,
    long seed,
    List<String> command,
    Instant startedAt,
    Instant endedAt,
    Parameters workload,
    List<CrashRow> rows,
    List<CrashControl> controls,
    List<FailingState> failures,
    List<Observation> costs,
    List<String> warnings,
    StoredVerdict answer,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> covered)
    implements CrashResultBuilder.With {
  /**
   * The file in a run's directory. A crash run stores its one result there; a benchmark run stores
   * the results for the logs that it measured.
   */
  public static final String FILE = "crash.json";

  public CrashResult {
    Checks.text("id", id);
    Checks.text("toolVersion", toolVersion);
    Checks.text("kernel", kernel);
    command = List.copyOf(Checks.present("command", command));
    Checks.present("startedAt", startedAt);
    Checks.present("endedAt", endedAt);
    workload = workload == null ? Parameters.none() : workload;
    rows = List.copyOf(Checks.present("rows", rows));
    controls = controls == null ? List.of() : List.copyOf(controls);
    failures = failures == null ? List.of() : List.copyOf(failures);
    costs = costs == null ? List.of() : List.copyOf(costs);
    warnings = warnings == null ? List.of() : List.copyOf(warnings);
    covered = covered == null ? List.of() : List.copyOf(covered);
  }

  /**
   * Creates the result of a run. A row gets no verdict if one of its controls failed, or if it is a
   * power loss or a fault of the disk, and no control shows that this can lose anything.
   */
  public static CrashResult of(
      Run run,
      String kernel,
      Instant endedAt,
      Parameters workload,
      List<CrashRow> rows,
      List<CrashControl> controls,
      List<FailingState> failures,
      List<Observation> costs) {
    return new CrashResult(
        run.id(),
        run.toolVersion(),
        run.git(),
        kernel,
        run.seed(),
        run.command(),
        run.startedAt(),
        endedAt,
        workload,
        rows.stream().map(row -> believed(row, controls)).toList(),
        controls,
        failures,
        costs,
        List.of(),
        null,
        List.of());
  }

  /** Returns a copy with these warnings. */
  public CrashResult with(List<String> sentences) {
    return withWarnings(sentences);
  }

  /** Returns a copy with the verdict on the whole test. */
  public CrashResult with(Verdict verdict) {
    return withAnswer(StoredVerdict.of(verdict));
  }

  /** Returns whether it tested a command with a check, and no log. */
  public boolean hasCheck() {
    return rows.stream().anyMatch(row -> row.log().hasCheck());
  }

  /** Returns a count of each row that was tested. */
  public LongStream counts(ToLongFunction<CrashOutcome> count) {
    return rows.stream().map(CrashRow::outcome).filter(Objects::nonNull).mapToLong(count);
  }

  /** Replaces {@link #FILE} atomically, redacted and synced. */
  public static void write(RunDirectory directory, List<CrashResult> results) {
    directory.write(FILE, results);
  }

  /** Reads {@link #FILE}; returns an empty list if the run has none. */
  public static List<CrashResult> read(RunDirectory directory) {
    return directory.exists(FILE) ? directory.list(FILE, CrashResult.class) : List.of();
  }

  /** A row and the label that its log has in another run. */
  record Shown(CrashRow row, String label) {}

  CrashResult only(List<Shown> shown) {
    return with()
        .rows(shown.stream().map(each -> each.row.named(each.label)).toList())
        .controls(
            controls.stream()
                .filter(control -> shown.stream().anyMatch(each -> control.vouchesFor(each.row)))
                .toList())
        .failures(shown.stream().flatMap(this::failures).toList())
        .costs(List.of())
        .warnings(List.of())
        .answer(null)
        .covered(List.of())
        .build();
  }

  private Stream<FailingState> failures(Shown shown) {
    return failures.stream()
        .filter(failure -> failure.of(shown.row))
        .map(failure -> failure.withVariant(shown.label));
  }

  private static CrashRow believed(CrashRow row, List<CrashControl> controls) {
    List<CrashControl> own = controls.stream().filter(c -> c.vouchesFor(row)).toList();
    if (own.isEmpty() && row.crashClass() == CrashClass.POWER) {
      return row.notJudged("no control test shows that this device loses unflushed writes");
    }
    if (own.isEmpty() && row.crashClass().isFault()) {
      return row.notJudged("no control test shows that the injected fault takes effect");
    }
    return own.stream()
        .filter(control -> !control.asIntended())
        .findFirst()
        .map(control -> row.notJudged("control \"" + control.name() + "\": " + control.seen()))
        .orElse(row);
  }
}
