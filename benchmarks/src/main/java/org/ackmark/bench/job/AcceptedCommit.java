package org.ackmark.bench.job;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.ackmark.bench.analysis.Judgement;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.judge.compare.Outcome;
import org.ackmark.results.store.DurableFile;
import org.ackmark.results.store.json.JsonText;
import org.ackmark.results.text.Shell;

/**
 * A commit that each night measures again, beside its own. One branch names that commit, and
 * another keeps the nights' comparisons.
 */
final class AcceptedCommit implements Reference {
  private static final String NIGHTS = "nights";
  private static final DateTimeFormatter IN_A_NAME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH-mm-ss", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final String branch;
  private final Settings settings;
  private final Candidate candidate;
  private final BaselineBranch results;
  private final Remote remote;

  AcceptedCommit(String branch, Settings settings, Candidate candidate, BaselineBranch results) {
    this.branch = branch;
    this.settings = settings;
    this.candidate = candidate;
    this.results = results;
    this.remote = Remote.holding(branch, settings, candidate);
  }

  @Override
  public void init() throws IOException, InterruptedException {
    candidate.requireMain("this commit can't be the first reference");
    Optional<String> tip = remote.tip(branch);
    if (tip.isEmpty()) {
      move(tip, candidate.commit());
    }
    results.update(
        "init",
        log ->
            Files.writeString(
                Files.createDirectories(log.resolve(NIGHTS)).resolve("README"),
                "Each file compares one night's commit with the accepted commit.\n"));
    String accepted = tip.orElse(candidate.commit());
    settings.runner().say("nightly jobs compare with commit " + accepted);
    if (!accepted.equals(candidate.commit())) {
      settings
          .runner()
          .say("init never replaces it; for that, use: ackmark-ci accept " + candidate.commit());
    }
  }

  @Override
  public void accept(Optional<String> commit) throws InterruptedException {
    String name = commit.orElseThrow(() -> new UsageException("name the commit to accept"));
    move(remote.tip(branch), MergeBase.in(candidate.git(), settings.runner()).commit(name));
  }

  private void move(Optional<String> from, String commit) {
    if (!remote.push(branch, from, commit)) {
      throw JobFailure.of(branch + " can't be pushed; allow the job to push to that branch");
    }
  }

  @Override
  public void nightly(Subject subject, JobReport report) throws IOException, InterruptedException {
    String base = remote.tip(branch).orElseThrow(() -> missing("there is no branch " + branch));
    Optional<String> notStored = ledger(results.fetch()).whyNotStored();
    // Two jobs may start in the same second.
    String file = "%s-%.8s.json".formatted(IN_A_NAME.format(Instant.now()), UUID.randomUUID());
    boolean mayAccept = notStored.isEmpty() && !base.equals(candidate.commit());

    // Until the verdict, any error may be that of an accepted commit which no longer works.
    report.offer(mayAccept ? acceptCommand() : null);
    Subject.Measured measured = subject.beside(base);
    report.offer(null);
    results.update(
        "nightly",
        log -> {
          NightlyLedger ledger = ledger(log);
          Judgement found =
              report.judged(measured.judgedBy(settings.gate().after(log.resolve(NIGHTS))));
          if (notStored.isEmpty()) {
            report.problem(
                ledger.record(found, () -> store(found, log.resolve(NIGHTS).resolve(file))));
          }
        });
    notStored.ifPresent(report::notStored);
    if (mayAccept) {
      acceptOrOffer(base, report);
    }
  }

  private static boolean store(Judgement found, Path file) {
    DurableFile.replace(file, JsonText.pretty(found.result().comparisons()));
    return true;
  }

  /** A gain is accepted at once, because a later commit could otherwise lose it again, and pass. */
  private void acceptOrOffer(String base, JobReport report) {
    Judgement found = report.judgement();
    Outcome outcome = found.result().outcome();
    if (outcome == Outcome.IMPROVED
        && found.nights().isGain()
        && remote.push(branch, Optional.of(base), candidate.commit())) {
      report.tell("This commit is the new reference, because it is faster.");
    } else if (!found.losesData()
        && (found.newBenchmarks()
            || (outcome != Outcome.SAME && outcome != Outcome.INCONCLUSIVE))) {
      report.offer(acceptCommand());
    }
  }

  private String acceptCommand() {
    String move = Shell.word("+" + candidate.commit() + ":refs/heads/" + branch);
    return "git fetch origin %s && git push %s %s"
        .formatted(candidate.commit(), settings.publicRemote(), move);
  }

  private NightlyLedger ledger(Path log) {
    if (!Files.isDirectory(log.resolve(NIGHTS))) {
      throw missing("the branch %s has no nights of %s".formatted(results.name(), settings.name()));
    }
    return new NightlyLedger(
        candidate, log.resolve("nights-commit-time"), log.resolve("nights-lost"));
  }

  private static UsageException missing(String what) {
    return new UsageException(what + "; restore it, or start it with: ackmark-ci init");
  }
}
