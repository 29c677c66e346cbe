package org.ackmark.results.judge.answer;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.model.BackgroundUse;
import org.ackmark.results.model.Labelled;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Quantities;

/**
 * Whether a disk of its own pays for a log that runs beside background I/O. Immutable.
 *
 * <p>One place is worse than another if its p99 or its maximum is higher in each block than in any
 * block of the other, and by a clear factor in the median. The maximum counts because a closed loop
 * sees a stall in only a few commits.
 */
public record SeparateDisk(Conclusion conclusion, String sentence) {
  public static final int MIN_BLOCKS = 3;

  private static final String AGAIN = "measure for longer on an idle machine";

  /** What the measurements show. */
  public enum Conclusion implements Labelled {
    PAYS,
    DOES_NOT_PAY,
    /** The background I/O slows the log, and no second directory was given. */
    MAY_PAY,
    /** The second directory is on the log's disk. */
    ONE_DISK,
    INCONCLUSIVE
  }

  private enum Statistic {
    P99("p99", Latency::p99Ns, 1.5, 1.25),
    MAX("the maximum", Latency::maxNs, 2, 1.5);

    private final String words;

    @SuppressWarnings("ImmutableEnumChecker") // a method reference
    private final Function<Latency, Long> value;

    private final double worseFactor;
    private final double alikeFactor;

    Statistic(String words, Function<Latency, Long> value, double worseFactor, double alikeFactor) {
      this.words = words;
      this.value = value;
      this.worseFactor = worseFactor;
      this.alikeFactor = alikeFactor;
    }

    boolean isWorse(BackgroundBlocks one, BackgroundBlocks other) {
      double[] own = one.each(value);
      double[] others = other.each(value);
      return own.length > 0
          && others.length > 0
          && own[0] > others[others.length - 1]
          && one.medianNs(value) >= worseFactor * other.medianNs(value);
    }

    /** Compares with the other's best p99, so that noise in its blocks can't hide a difference. */
    boolean isNoWorse(BackgroundBlocks one, BackgroundBlocks other) {
      double[] others = other.each(value);
      Double ns = one.medianNs(value);
      return ns != null
          && others.length > 0
          && ns < alikeFactor * other.medianNs(value)
          && ns < worseFactor * others[0];
    }

    String harm(BackgroundBlocks alone, BackgroundBlocks beside) {
      return "%s is %s beside the background I/O, and %s alone"
          .formatted(words, of(beside), of(alone));
    }

    String of(BackgroundBlocks place) {
      return Quantities.time(place.medianNs(value));
    }
  }

  /**
   * Judges the measurements of one log and load.
   *
   * @param second null if no second directory was given
   * @param doubt why the measurements show nothing, such as dropped syncs; empty if they may
   */
  static SeparateDisk of(
      BackgroundBlocks alone,
      BackgroundBlocks beside,
      BackgroundBlocks second,
      Optional<Gap> doubt) {
    List<BackgroundBlocks> all = Stream.of(alone, beside, second).filter(Objects::nonNull).toList();
    BackgroundUse.Disks disks =
        second == null ? null : second.uses().map(BackgroundUse::disks).findFirst().orElse(null);
    if (second != null
        && disks == BackgroundUse.Disks.SAME
        && second.uses().allMatch(use -> use.disks() == disks)) {
      return oneDisk(alone, beside);
    }
    Optional<Gap> gap =
        Gap.first(
            List.of(
                doubt,
                Gap.unless(
                    second == null || second.uses().allMatch(use -> use.disks() == disks),
                    "the second directory has moved during the run",
                    "start a new run"),
                Gap.unless(
                    disks != BackgroundUse.Disks.NO_DISK,
                    "the second directory does not write to a disk",
                    "choose one that does"),
                all.stream()
                    .flatMap(BackgroundBlocks::uses)
                    .map(BackgroundUse::problem)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .map(text -> new Gap(text, "then measure again")),
                Gap.unless(
                    all.stream().allMatch(it -> it.blocks().size() >= MIN_BLOCKS),
                    "that takes " + MIN_BLOCKS + " measurements in each place",
                    "complete the run, or give it more blocks")));
    if (gap.isPresent()) {
      return inconclusive(gap.get());
    }
    Optional<Statistic> gain = worse(beside, second == null ? alone : second);
    if (gain.isPresent()) {
      return second == null
          ? mayPay(gain.get().harm(alone, beside))
          : pays(gain.get(), alone, beside, second);
    }
    if (disks == BackgroundUse.Disks.SAME_BELOW) {
      return oneDisk(alone, beside);
    }
    if (all.stream().anyMatch(BackgroundBlocks::mostlyDisturbed)) {
      return inconclusive(new Gap("most measurements in one place were disturbed", AGAIN));
    }
    return withoutGain(alone, beside, second, disks);
  }

  private static SeparateDisk withoutGain(
      BackgroundBlocks alone,
      BackgroundBlocks beside,
      BackgroundBlocks second,
      BackgroundUse.Disks disks) {
    if (beside.medianNs(Latency::p99Ns) == null || alone.medianNs(Latency::p99Ns) == null) {
      return inconclusive(
          new Gap(
              "there were too few commits for a p99", "measure for longer, or at a higher rate"));
    }
    if (isNoWorse(beside, alone)) {
      return new SeparateDisk(
          Conclusion.DOES_NOT_PAY,
          "A separate disk does not help: " + Statistic.P99.harm(alone, beside) + ".");
    }
    if (second == null || !isNoWorse(beside, second)) {
      return inconclusive(new Gap("the measurements differ too much among themselves", AGAIN));
    }
    if (disks != BackgroundUse.Disks.SEPARATE) {
      return inconclusive(
          new Gap(
              "the second directory gains nothing, but may be on the same disk",
              "choose one whose device is visible"));
    }
    return new SeparateDisk(
        Conclusion.DOES_NOT_PAY,
        "This second disk does not help: p99 is %s with the background I/O there, %s beside it and %s alone, so the disks may share a controller, a quota or the CPUs."
            .formatted(
                Statistic.P99.of(second), Statistic.P99.of(beside), Statistic.P99.of(alone)));
  }

  private static Optional<Statistic> worse(BackgroundBlocks one, BackgroundBlocks other) {
    return Stream.of(Statistic.values()).filter(each -> each.isWorse(one, other)).findFirst();
  }

  private static boolean isNoWorse(BackgroundBlocks one, BackgroundBlocks other) {
    return Stream.of(Statistic.values()).allMatch(each -> each.isNoWorse(one, other));
  }

  private static SeparateDisk pays(
      Statistic by, BackgroundBlocks alone, BackgroundBlocks beside, BackgroundBlocks second) {
    return new SeparateDisk(
        Conclusion.PAYS,
        "The second disk helps: %s is %s beside the background I/O, %s with it on the second disk, and %s alone."
            .formatted(by.words, by.of(beside), by.of(second), by.of(alone)));
  }

  private static SeparateDisk mayPay(String harm) {
    return new SeparateDisk(
        Conclusion.MAY_PAY,
        "A separate disk may pay: " + harm + "; measure one with --background-dir.");
  }

  private static SeparateDisk oneDisk(BackgroundBlocks alone, BackgroundBlocks beside) {
    String harm =
        worse(beside, alone)
            .or(() ->
                Optional.of(Statistic.MAX)
                    .filter(_ -> !alone.blocks().isEmpty() && !beside.blocks().isEmpty()))
            .map(by -> " (" + by.harm(alone, beside) + ")")
            .orElse("");
    return new SeparateDisk(
        Conclusion.ONE_DISK,
        "The two directories are on one disk"
            + harm
            + "; to see whether a separate disk pays, give --background-dir on another.");
  }

  private static SeparateDisk inconclusive(Gap gap) {
    String sentence = "It is not clear whether a separate disk helps: " + gap.text() + ".";
    return new SeparateDisk(Conclusion.INCONCLUSIVE, sentence);
  }
}
