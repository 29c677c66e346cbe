package org.ackmark.bench.job;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Optional;
import org.ackmark.bench.analysis.Judgement;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.store.DurableFile;

/**
 * Decides whether a nightly run is stored, and counts those that could not be.
 *
 * @param newestCommit the file with the time of the newest stored commit. A shallow clone knows no
 *     ancestors, so times must show that an old job was repeated
 * @param lostNights the file with a line for each of the latest runs that could not be stored
 */
record NightlyLedger(Candidate candidate, Path newestCommit, Path lostNights) {
  private static final int MAX_LOST = 3;

  /** Stores a run, and returns whether that was possible. */
  interface Storing {
    boolean store() throws IOException, InterruptedException;
  }

  /** Returns why this job must not store its run; empty if it may. */
  Optional<String> whyNotStored() throws IOException {
    Optional<String> outdated =
        isOutdated() ? Optional.of("the baseline has a later commit already") : Optional.empty();
    return candidate.whyNotMain().or(() -> outdated);
  }

  boolean isOutdated() throws IOException {
    String text = Files.exists(newestCommit) ? Files.readString(newestCommit).strip() : "";
    long newest = text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
    return candidate.time().orElse(0L) < newest && newest <= Instant.now().getEpochSecond();
  }

  /**
   * Stores a judged run, unless its guarantee is broken or lowered. Jobs tolerate an inconclusive
   * night, so two faults that waiting does not fix are reported.
   *
   * @return why the job must fail although its verdict may not; empty if there is no such reason
   */
  Optional<String> record(Judgement found, Storing storing)
      throws IOException, InterruptedException {
    if (!isOutdated()) {
      candidate.time().ifPresent(it -> DurableFile.replace(newestCommit, it + "\n"));
    }
    ExitCode code = found.exitCode();
    boolean tolerated = code == ExitCode.OK || code == ExitCode.INCONCLUSIVE;
    if (tolerated && found.result().guarantee() instanceof Verdict.NotJudged) {
      return Optional.of("this runner can't test the guarantee");
    }
    if (code != ExitCode.DATA_LOST && storing.store()) {
      Files.deleteIfExists(lostNights);
    } else if (tolerated) {
      Files.writeString(
          lostNights, Instant.now() + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      if (Files.readAllLines(lostNights).size() >= MAX_LOST) {
        return Optional.of("three runs in a row could not be stored");
      }
    }
    return Optional.empty();
  }
}
