package org.ackmark.results.show.report.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Status;
import org.ackmark.results.show.report.RunWithHoles;
import org.ackmark.results.show.report.view.Distribution;
import org.ackmark.results.show.report.view.LatencySeries;
import org.ackmark.results.show.report.view.PointResult;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.show.report.view.Words;
import org.ackmark.results.store.latency.Timing;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks the headline of each chart against the data of generated runs that lack percentiles,
 * blocks, counts and whole points. Each claim is read from its words and checked without the
 * chart's code.
 */
@Tag("deep")
class HeadlineTest {
  private static final int RUNS = 400;

  /** Counts the checked claims, so that a reworded sentence cannot go unchecked. */
  private final Map<String, Integer> checked = new TreeMap<>();

  @Test
  void shouldClaimNothingThatItsOwnDataRefute() {
    for (int seed = 0; seed < RUNS; seed++) {
      RunView run = new RunWithHoles(new Random(seed)).view();
      String where = "seed=" + seed + ": ";
      for (Chart<?> chart : Charts.ALL) {
        message(chart, run).ifPresent(says -> check(chart.id, says, run, where + says));
      }
    }
    for (String claim : List.of("percentiles", "load", "costs", "stalls")) {
      assertTrue(checked.getOrDefault(claim, 0) > 20, claim + " was hardly checked: " + checked);
    }
  }

  private static <P> Optional<String> message(Chart<P> chart, RunView run) {
    List<P> panels = chart.shown(chart.panels(run));
    return panels.isEmpty() ? Optional.empty() : Optional.of(chart.message(panels));
  }

  private void check(String chart, String says, RunView run, String where) {
    assertFalse(says.matches(".*(NaN|Infinity|null|–|n/a|  ).*"), where);
    switch (chart) {
      case "percentiles" -> claim(chart, TAIL, says, run, where, this::tail);
      case "load" -> claim(chart, HELD, says, run, where, this::held);
      case "costs" -> claim(chart, SHARED, says, run, where, this::shared);

      case "stalls" -> claim(chart, STALL, says, run, where, this::stall);
      default -> assertFalse(says.isBlank(), where);
    }
  }

  private interface Check {
    void of(Matcher claim, RunView run, String where);
  }

  private void claim(
      String chart, Pattern pattern, String says, RunView run, String where, Check check) {
    Matcher claim = pattern.matcher(says);
    while (claim.find()) {
      check.of(claim, run, where);
      checked.merge(chart, 1, Integer::sum);
    }
  }

  private static final Pattern TAIL =
      Pattern.compile("(\\S+) with (.+?) has the longest tail: 1 commit in ([\\d,]+) takes (.+?),");

  private void tail(Matcher claim, RunView run, String where) {
    double oneIn = Double.parseDouble(claim.group(3).replace(",", ""));
    PointResult named = point(run, claim.group(1), claim.group(2));
    double longest = beyond(named, oneIn);
    assertEquals(claim.group(4), Quantities.time(longest), where);
    run.ofSingleLogs().stream()
        .filter(rival -> rival.point().guarantee() == named.point().guarantee())
        .filter(rival -> isValid(rival) && !rival.distributions().isEmpty())
        .forEach(rival -> assertTrue(beyond(rival, oneIn) <= longest, where + rival.name()));
  }

  private static double beyond(PointResult measured, double oneIn) {
    Distribution times = measured.distribution(Timing.SERVICE).orElseThrow();
    return times.steps().stream()
        .filter(step -> step.oneIn() == oneIn)
        .mapToDouble(Distribution.Step::ns)
        .findFirst()
        .orElseThrow();
  }

  private static final Pattern HELD =
      Pattern.compile(
          "(\\S+) sustains ([\\d,]+) commits/s(?:.*?after a miss at ([\\d,]+)/s)?(?:.*cannot"
              + " sustain ([\\d,]+)/s)?");

  private void held(Matcher claim, RunView run, String where) {
    double held = Double.parseDouble(claim.group(2).replace(",", ""));
    Optional<Double> missedBelow =
        run.points().stream()
            .filter(point -> point.offered() && point.name().equals(claim.group(1)))
            .filter(point -> point.offeredPerSecond() <= held)
            .filter(point -> point.all().stream().anyMatch(it -> it.status() == Status.MISSED))
            .map(PointResult::offeredPerSecond)
            .min(Double::compare);
    assertEquals(missedBelow.map(Quantities::rate), Optional.ofNullable(claim.group(3)), where);
    assertNotEquals(Optional.of(held), missedBelow, where);
    if (claim.group(4) != null) {
      assertTrue(Double.parseDouble(claim.group(4).replace(",", "")) > held, where);
    }
  }

  private static final Pattern SHARED =
      Pattern.compile("One sync of (\\S+) covers (\\S+) commits with (.+)|No commit that survives");

  private void shared(Matcher claim, RunView run, String where) {
    if (claim.group(1) != null) {
      Double syncs = point(run, claim.group(1), claim.group(3)).summary().cost().syncsPerCommit();
      assertEquals(claim.group(2), Quantities.times(1 / syncs), where);
      return;
    }
    run.ofSingleLogs().stream()
        .filter(point -> point.summary().measured())
        .filter(point -> point.point().guarantee() == Guarantee.POWER_LOSS)
        .map(point -> point.summary().cost().syncsPerCommit())
        .forEach(syncs -> assertTrue(syncs != null && (syncs == 0 || syncs >= 0.95), where));
  }

  private static final Pattern STALL =
      Pattern.compile("No stall stands out: no latency spike exceeds (\\S+) times");

  private void stall(Matcher claim, RunView run, String where) {
    double most = Double.parseDouble(claim.group(1).replace(",", ""));
    for (PointResult point : run.points()) {
      for (LatencySeries course : point.courses()) {
        long[] longest =
            course.intervals().stream()
                .mapToLong(LatencySeries.Interval::maxNs)
                .filter(ns -> ns > 0)
                .sorted()
                .toArray();
        if (longest.length > 0) {
          double usual = longest[longest.length / 2];
          assertTrue(longest[longest.length - 1] / usual <= most + 0.06, where + point.name());
        }
      }
    }
  }

  private static PointResult point(RunView run, String name, String load) {
    return run.ofSingleLogs().stream()
        .filter(point -> point.name().equals(name) && Words.loadInFull(point.point()).equals(load))
        .findFirst()
        .orElseThrow(() -> new AssertionError(name + " with " + load + " was not measured"));
  }

  private static boolean isValid(PointResult point) {
    return point.all().stream().anyMatch(o -> o.status() == Status.OK)
        && point.all().stream().noneMatch(o -> o.status() == Status.FAILED);
  }
}
