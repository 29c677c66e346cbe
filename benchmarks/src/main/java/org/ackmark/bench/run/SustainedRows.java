package org.ackmark.bench.run;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ackmark.bench.profile.Limits;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.session.Recording;
import org.ackmark.results.judge.summary.Throughput;
import org.ackmark.results.judge.tradeoff.DropCheck;
import org.ackmark.results.judge.tradeoff.Sustained;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.model.Quantities;

/**
 * Gives sustained runs to the rows that {@linkplain Sustained#wanted need one}, because a cache or
 * burst credits can flatter short windows. A slow run is followed by the measurements that its
 * {@link DropCheck} needs.
 */
record SustainedRows(FollowUp followUp) {
  /** How many rows are usually recommended, for estimates. */
  static final int USUAL_COUNT = 3;

  /**
   * Further rows get this time, or that of a block's window, so that a long run ends about when it
   * said.
   */
  private static final long UNPLANNED_NS = 6_000_000_000L;

  /** A row has at most so many sustained runs, which give it a confidence interval. */
  private static final int MAX_RUNS = 3;

  /** Lets a disk earn the credits for one short window. */
  private static final long REST_NS = 2_000_000_000L;

  /** A store that outruns its disk should take so many snapshots in each run. */
  private static final int SNAPSHOTS = 10;

  /** All its runs may take this multiple of the usual length. */
  private static final int MAX_STRETCH = 5;

  /**
   * Returns the length of each sustained run of a store that outruns its disk at about this rate.
   */
  static List<Long> lengthsNs(Point point, Limits limits, double perSecond) {
    long allNs =
        Math.max(limits.sustainNs(), MAX_STRETCH * Math.min(limits.sustainNs(), UNPLANNED_NS));
    double neededNs =
        1e9 * SNAPSHOTS * new LogSpace(point, limits).recordsPerSnapshot() / perSecond;
    long eachNs = Math.clamp((long) neededNs, allNs / MAX_STRETCH, allNs);
    return Collections.nCopies((int) Math.min(MAX_RUNS, allNs / eachNs), eachNs);
  }

  /** Stores each row's result as it ends, and keeps those of a resumed run. Blocks meanwhile. */
  void measure() throws IOException, InterruptedException {

    Set<Point> tried = new HashSet<>();
    while (true) {
      FollowUp.Standing now = followUp.standing();
      Optional<Tradeoff> next =
          Stream.concat(
                  Sustained.wanted(now.rows(), now.answers().advised()), now.unchecked().stream())
              .filter(it -> it.sustained() == null && !tried.contains(followUp.point(it)))
              .findFirst();
      if (next.isEmpty()) {
        return;
      }
      Tradeoff row = next.get();
      tried.add(followUp.point(row));
      Limits limits = followUp.limits(row);
      long unplannedNs = Math.min(limits.sustainNs(), Math.max(UNPLANNED_NS, limits.timeNs()));
      long windowNs = tried.size() > USUAL_COUNT ? unplannedNs : limits.sustainNs();
      Optional<Sustained> run =
          row.nearsDiskLimit() ? repeated(row, now.rows()) : checked(row, windowNs, now);
      run.ifPresent(it -> it.addTo(followUp.recording().results()));
    }
  }

  private Optional<Sustained> repeated(Tradeoff row, List<Tradeoff> rows)
      throws IOException, InterruptedException {
    List<Sustained> runs = new ArrayList<>();
    for (long windowNs :
        lengthsNs(followUp.point(row), followUp.profile().limits(), row.perSecond())) {
      if (runs.stream().allMatch(SustainedRows::isValid)) {
        once(row, windowNs).ifPresent(runs::add);
      }
    }
    Optional<Sustained> all = runs.stream().reduce(Sustained::followedBy);
    boolean suspect = all.filter(it -> isValid(it) && row.check(it).isSevere()).isPresent();
    return suspect ? control(row, rows).map(all.get()::followedBy).or(() -> all) : all;
  }

  private Optional<Sustained> checked(Tradeoff row, long windowNs, FollowUp.Standing now)
      throws IOException, InterruptedException {
    Optional<Sustained> first = once(row, windowNs);
    if (first.filter(SustainedRows::isValid).isEmpty()) {
      return first;
    }
    List<Tradeoff> rows = now.rows();
    // Once one row has shown that this disk has such a limit, only a recommendation needs more
    // proof.
    boolean known = row.unchecked() || rows.stream().anyMatch(it -> it.fall() != null);
    int repeats = known && !now.answers().advised().contains(row.name()) ? 1 : MAX_RUNS - 1;
    Sustained run = first.get();
    while (run.repeats().size() < repeats && mayHaveDropped(row.check(run))) {
      Optional<Sustained> more =
          run.controls().size() == run.repeats().size()
              ? control(row, rows).map(run::followedBy)
              : once(row, windowNs).map(run::followedBy);
      if (more.isEmpty()) {
        break;
      }
      run = more.get();
    }
    return Optional.of(run);
  }

  private static boolean mayHaveDropped(DropCheck check) {
    return check.outcome() == DropCheck.Outcome.UNCONFIRMED
        || check.outcome() == DropCheck.Outcome.DROPPED;
  }

  private static boolean isValid(Sustained run) {
    return Sustained.doubt(run.window()).isEmpty();
  }

  private Optional<Sustained> once(Tradeoff row, long windowNs)
      throws IOException, InterruptedException {
    if (!followUp.hasTimeFor(followUp.costNs(row, windowNs))) {
      return Optional.empty();
    }
    Recording recording = followUp.recording();
    recording
        .console()
        .progress(
            "checking that throughput lasts for %s: %s"
                .formatted(Quantities.duration(windowNs), row.title()));
    return followUp
        .measure(row, windowNs, followUp.nextNumber())
        .map(window -> Sustained.of(window, windowNs, recording.results()));
  }

  /** Returns empty if there is no time for it, or a window was not valid. */
  private Optional<Sustained.Control> control(Tradeoff row, List<Tradeoff> rows)
      throws IOException, InterruptedException {
    if (!followUp.hasTimeFor(REST_NS)) {
      return Optional.empty();
    }
    TimeUnit.NANOSECONDS.sleep(REST_NS);
    Optional<Double> own = shortRate(row);
    Optional<Tradeoff> lightest =
        rows.stream()
            .filter(it -> !it.point().equals(row.point()) && it.fall() == null)
            .min(Comparator.comparing(Tradeoff::perSecond));
    Optional<Double> share =
        lightest.isEmpty()
            ? Optional.of(1.0)
            : shortRate(lightest.get()).map(it -> it / lightest.get().perSecond());
    return own.flatMap(rate -> share.map(it -> new Sustained.Control(rate, it)));
  }

  private Optional<Double> shortRate(Tradeoff row) throws IOException, InterruptedException {
    return followUp
        .measure(row, followUp.limits(row).timeNs(), followUp.nextNumber())
        .filter(it -> Sustained.doubt(it).isEmpty())
        .map(Throughput::of);
  }
}
