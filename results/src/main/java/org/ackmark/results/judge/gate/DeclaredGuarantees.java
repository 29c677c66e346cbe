package org.ackmark.results.judge.gate;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.judge.compare.Comparison;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.crash.LossBound;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.Arm;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.store.StoredRun;

/**
 * Compares what the logs of a candidate declare with what they declared in its base. A weaker
 * guarantee fails, and so does a longer or removed loss window.
 */
public record DeclaredGuarantees(List<Observation> base, List<Observation> candidate) {
  /** Takes a run that measured both builds. */
  public static DeclaredGuarantees ofArm(StoredRun run, String arm) {
    return new DeclaredGuarantees(
        ofRole(run, Arm.Role.BASE).toList(),
        run.observations().stream().filter(it -> arm.equals(it.arm())).toList());
  }

  public static DeclaredGuarantees ofRuns(StoredRun base, StoredRun candidate) {
    return new DeclaredGuarantees(ofOwnBuild(base), ofOwnBuild(candidate));
  }

  /** Returns the observations of a run, without those of a build that it was compared with. */
  public static List<Observation> ofOwnBuild(StoredRun run) {
    return ofRole(run, Arm.Role.CANDIDATE).toList();
  }

  private static Stream<Observation> ofRole(StoredRun run, Arm.Role role) {
    List<String> arms = run.run().arms(role).stream().map(Arm::name).toList();
    return run.observations().stream().filter(it -> it.arm() == null || arms.contains(it.arm()));
  }

  /** Returns what identifies a benchmark when its guarantee changes. */
  public static List<Object> benchmark(Observation observation) {
    Point point = observation.point();
    return List.of(point.benchmark(), point.variant(), point.params());
  }

  /** Returns a copy of a comparison that fails if a guarantee was lowered. */
  public Comparison applyTo(Comparison speed) {
    return lowered().map(why -> speed.with(new Verdict.Failed(why))).orElse(speed);
  }

  /** Names each log that guarantees less, with both guarantees; empty if there is none. */
  public Optional<String> lowered() {
    String all =
        Groups.by(pairs().toList(), Pair::log).values().stream()
            .flatMap(ofLog -> ofLog.stream().flatMap(it -> it.lowered().stream()).limit(1))
            .collect(Collectors.joining("; "));
    return Optional.of(all).filter(it -> !it.isEmpty());
  }

  /** Names a log whose base is from a version that stored no window; empty if there is none. */
  public Optional<String> uncompared() {
    return pairs()
        .filter(it -> it.needsWindow() && window(it.now).isPresent())
        .filter(it -> it.windows().findAny().isEmpty())
        .filter(it -> it.before.stream().anyMatch(was -> was.skipped() == null))
        .findFirst()
        .map(it ->
            "the base did not store the loss window of %s, so it was not compared"
                .formatted(it.log()));
  }

  private Stream<Pair> pairs() {
    Map<List<Object>, List<Observation>> before = Groups.by(base, DeclaredGuarantees::benchmark);
    return Groups.by(candidate, DeclaredGuarantees::benchmark).entrySet().stream()
        .filter(it -> before.containsKey(it.getKey()))
        .map(it -> new Pair(before.get(it.getKey()), it.getValue().getLast()));
  }

  /** Returns the declared window; empty if the observation did not store it. */
  private static Optional<LossBound> window(Observation observation) {
    Parameters knobs = observation.knobs();
    return knobs
        .value(CrashedLog.LOSS_WINDOW)
        .map(ns -> LossBound.of(number(knobs, CrashedLog.LOSS_WINDOW), null))
        .or(() ->
            knobs
                .value(CrashedLog.POLICY)
                .map(policy ->
                    policy.equals("INTERVAL")
                        ? LossBound.of(number(knobs, "lagNs"), number(knobs, "lagBytes"))
                        : LossBound.ANYTHING));
  }

  private static Long number(Parameters knobs, String name) {
    return knobs.values().get(name) instanceof Long value ? value : null;
  }

  /** One benchmark in both builds. */
  private record Pair(List<Observation> before, Observation now) {
    String log() {
      return now.point().variant();
    }

    Stream<LossBound> windows() {
      return before.stream().flatMap(it -> window(it).stream());
    }

    Optional<String> lowered() {
      return weakerKind()
          .or(this::longerWindow)
          .map(how -> log() + ": its guarantee was lowered from " + how);
    }

    private Optional<String> weakerKind() {
      Guarantee own = now.point().guarantee();
      return before.stream()
          .map(it -> it.point().guarantee())
          .max(Comparator.naturalOrder())
          .filter(was -> was.compareTo(own) > 0)
          .map(was -> "'%s' to '%s'".formatted(was.label(), own.label()));
    }

    boolean needsWindow() {
      return now.point().guarantee() != Guarantee.POWER_LOSS;
    }

    private Optional<String> longerWindow() {
      return window(now).filter(_ -> needsWindow()).stream()
          .flatMap(own ->
              windows()
                  .filter(was -> !own.within(was))
                  .map(was ->
                      "a loss window of %s to %s"
                          .formatted(
                              was.inWords(),
                              own.isLimited() ? "one of " + own.inWords() : "an unlimited loss")))
          .findFirst();
    }
  }
}
