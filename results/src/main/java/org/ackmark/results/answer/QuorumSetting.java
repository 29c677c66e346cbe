package org.ackmark.results.answer;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.results.Limit;
import org.ackmark.results.Observation;
import org.ackmark.results.Point;
import org.ackmark.results.Quantities;
import org.ackmark.results.Replication;
import org.ackmark.results.Zoning;
import org.ackmark.results.summary.Groups;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.summary.Throughput;
import org.ackmark.results.text.Phrases;

/**
 * One setting of the replicated log (replica count, write quorum and durability level), with its
 * fault tolerance and measured performance. Immutable.
 */
public record QuorumSetting(CandidateLog measured) {
  /** The safest first: by the machines that may fail, then by the level, then by the copies. */
  public static final Comparator<QuorumSetting> BY_SAFETY =
      Comparator.comparingInt(QuorumSetting::machinesSurvived)
          .thenComparingInt(QuorumSetting::level)
          .thenComparingInt(setting -> setting.quorum().writeQuorum())
          .reversed()
          .thenComparingInt(setting -> setting.quorum().replicas())
          .thenComparingInt(setting -> setting.quorum().readQuorum());

  /** The chance that either of two equally fast settings wins all five blocks is 1 in 16. */
  static final int MIN_BLOCKS = 5;

  /** Rates that differ by less than this factor count as equal. */
  private static final double SAME = 1.05;

  private static final MathContext DIGITS = new MathContext(3); // the fourth digit is noise

  /**
   * Returns the measured settings in groups. Those of a group differ only in N, R, W and the level,
   * so that a fault or a link never decides a choice among them. Points in zones are left to {@code
   * ZoneAnswers}, because each of their quorums is measured in several layouts.
   */
  public static List<List<QuorumSetting>> groups(List<Observation> observations) {
    List<Observation> ofLogs =
        observations.stream()
            .filter(it -> it.arm() == null && it.point().benchmark().equals("commit"))
            .filter(it -> Replication.protocolOf(it.point()).equals("log"))
            .filter(it -> Zoning.of(it.point()).isEmpty())
            .toList();
    List<QuorumSetting> all =
        Groups.by(ofLogs, Observation::point).values().stream()
            .map(own -> new QuorumSetting(new CandidateLog(Summary.of(own).getFirst(), own)))
            .filter(setting -> Throughput.of(setting.measured.summary()) != null)
            .sorted(BY_SAFETY)
            .toList();
    return List.copyOf(Groups.by(all, QuorumSetting::conditions).values());
  }

  /** Returns its point without the quorum, and so without the guarantee that follows from it. */
  private List<Object> conditions() {
    Point point = point();
    return List.of(
        point.variant(),
        point.writers(),
        point.threadKind(),
        point.recordBytes(),
        point.params().without(Replication.AXES));
  }

  public Point point() {
    return measured.summary().point();
  }

  public Replication quorum() {
    return Replication.of(point()).orElseThrow();
  }

  /** Returns its name, such as {@code 3/2/2 SYNCED}. */
  public String label() {
    return quorum().label();
  }

  /** Returns the median of its blocks' commits per second. */
  public double perSecond() {
    return measured.perSecond();
  }

  private int level() {
    return Replication.LEVELS.indexOf(quorum().level());
  }

  /** Returns whether nothing acknowledged is lost if all replicas lose power at once. */
  public boolean survivesPowerLoss() {
    return level() == Replication.LEVELS.size() - 1;
  }

  /**
   * Returns how many machines may fail while nothing acknowledged is lost and writes go on. A
   * machine may also lose power and come back. Without syncs it has then forgotten its copies, and
   * the replicas that start the next leader must still include one that has not.
   */
  public int machinesSurvived() {
    int n = quorum().replicas();
    int w = quorum().writeQuorum();
    int away = Math.min(w - 1, n - w);
    return survivesPowerLoss() ? away : Math.min(away, Replication.mayForget(n, w));
  }

  /**
   * Returns whether N, W and level are all at most the other setting's, and at least one is lower.
   */
  boolean doesLessThan(QuorumSetting other) {
    int replicas = other.quorum().replicas() - quorum().replicas();
    int copies = other.quorum().writeQuorum() - quorum().writeQuorum();
    int levels = other.level() - level();
    return replicas >= 0 && copies >= 0 && levels >= 0 && replicas + copies + levels > 0;
  }

  /**
   * Returns whether it is faster beyond the noise: by 5 % in the median, and in every block that
   * both have. A setting never beats one that does less work, whatever was measured.
   */
  public boolean beats(QuorumSetting other) {
    List<Boolean> wins = winsOver(other);
    return !other.doesLessThan(this)
        && wins.size() > 1
        && perSecond() >= SAME * other.perSecond()
        && !wins.contains(false);
  }

  /**
   * Returns why it does not beat a setting that does no less work, to follow the ratio of their
   * rates; empty if it does.
   *
   * @param claim the word for the difference in that sentence, such as {@code slower}
   */
  String doubt(QuorumSetting other, String claim) {
    if (beats(other)) {
      return "";
    }
    List<Boolean> wins = winsOver(other);
    if (wins.size() < 2) {
      return " (measured only once)";
    }
    return wins.contains(false) ? " (not " + claim + " in every block)" : " (too close to tell)";
  }

  /** Returns for each block that both have whether this one was faster. */
  private List<Boolean> winsOver(QuorumSetting other) {
    Map<Integer, Double> others = other.ratesByBlock();
    return ratesByBlock().entrySet().stream()
        .filter(it -> others.containsKey(it.getKey()))
        .map(it -> it.getValue() > others.get(it.getKey()))
        .toList();
  }

  private Map<Integer, Double> ratesByBlock() {
    Map<Integer, Double> rates = new HashMap<>();
    Summary.used(measured.all()).forEach(it -> rates.put(it.block(), Throughput.of(it)));
    return rates;
  }

  /** Describes its rate with the range of its blocks, its latencies and its bottleneck. */
  public String cost() {
    Summary summary = measured.summary();
    Long p50Ns = summary.latency().p50Ns();
    Long p99Ns = summary.latency().p99Ns();
    Limit limit = summary.limit();
    String range =
        " (%s to %s)"
            .formatted(
                rounded(measured.rates().min().orElseThrow()),
                rounded(measured.rates().max().orElseThrow()));
    return Phrases.joined(
            ", ",
            rounded(perSecond()) + " commits/s" + (measured.once() ? "" : range),
            p50Ns == null ? null : "p50 " + Quantities.time(p50Ns),
            p99Ns == null ? null : "p99 " + Quantities.time(p99Ns))
        + (limit == null ? "" : "; bottleneck: " + limit.words());
  }

  private static String rounded(double perSecond) {
    return Quantities.rate(BigDecimal.valueOf(perSecond).round(DIGITS).doubleValue());
  }
}
