package org.ackmark.results.judge.machines;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Terms;

/**
 * A ranking of disks from many benchmark runs. Only disks measured with the same method are ranked
 * against each other. Immutable.
 *
 * @param groups the disks, grouped by measurement method, largest group first; groups without
 *     commit results come last
 */
public record Machines(List<Group> groups) {
  private static final int MAX_NAMED = 3;
  private static final String OF_FASTEST = " of fastest";
  public static final String NO_DIFFERENCE = "no significant difference";

  /**
   * Disks that can be ranked against each other.
   *
   * @param disks fastest first; those that lose data come last
   */
  public record Group(Method method, List<RankedDisk> disks) {
    public Group {
      disks = List.copyOf(disks);
    }

    /** Returns the disk that is clearly faster than all others; empty if there is none. */
    public Optional<RankedDisk> leader() {
      return disks.stream()
          .limit(1)
          .filter(first -> first.disk().log() != null && keepsData(first.disk()))
          .filter(
              first -> disks.stream().skip(1).allMatch(other -> leads(first.disk(), other.disk())))
          .findFirst();
    }

    /** Returns the hosts whose ranked rate was disturbed, or may not last. */
    private List<String> inDoubt() {
      return disks.stream()
          .map(RankedDisk::disk)
          .filter(it -> it.log() != null && it.log().isInDoubt())
          .map(MeasuredDisk::host)
          .toList();
    }

    private static boolean leads(MeasuredDisk first, MeasuredDisk other) {
      return !keepsData(other) || other.log() == null || first.log().leads(other.log());
    }
  }

  public Machines {
    groups = List.copyOf(groups);
  }

  /** Ranks the disks. Of several runs of one disk, only the newest counts. */
  public static Machines of(List<MeasuredDisk> disks, Map<String, Price> prices) {
    List<MeasuredDisk> newest =
        disks.stream()
            .distinct() // a directory may be named twice
            .filter(disk -> disks.stream().noneMatch(other -> other.supersedes(disk)))
            .sorted(order())
            .toList();
    List<Group> groups = new ArrayList<>();
    Groups.by(newest, MeasuredDisk::method)
        .forEach((method, alike) -> groups.add(group(method, alike, prices)));
    groups.sort(
        Comparator.comparing((Group group) -> group.method.work() == null)
            .thenComparing(group -> group.disks.size(), Comparator.reverseOrder()));
    return new Machines(groups);
  }

  private static Group group(Method method, List<MeasuredDisk> alike, Map<String, Price> prices) {
    String version = mostFrequent(alike.stream().map(MeasuredDisk::version).toList());
    List<RankedDisk> ranked = new ArrayList<>();
    for (MeasuredDisk disk : alike) {
      Price price = prices.get(disk.host());
      ranked.add(new RankedDisk(disk, verdict(disk, alike), price, remarks(disk, version)));
    }
    return new Group(method, ranked);
  }

  public List<RankedDisk> disks() {
    return groups.stream().flatMap(group -> group.disks.stream()).toList();
  }

  /** Returns whether {@link #sentence} ranks nothing, because some results are not reliable. */
  public boolean inconclusive() {
    return groups.stream().limit(1).anyMatch(it -> it.disks.size() > 1 && !it.inDoubt().isEmpty());
  }

  /** Returns which disk is the fastest, without a full stop. There must be a disk. */
  public String sentence() {
    Group group = groups.getFirst();
    String disks = Quantities.count(group.disks().size(), "disk");
    if (group.disks().size() == 1) {
      return disks().size() == 1
          ? "A ranking needs at least two disks"
          : "No two disks were measured in the same way";
    }
    if (inconclusive()) {
      return (Terms.INCONCLUSIVE + ": the results of %s are not reliable")
          .formatted(String.join(", ", group.inDoubt()));
    }
    RankedDisk second = group.disks().get(1);
    String gap =
        second.verdict().endsWith(OF_FASTEST)
            ? "; %s has %s of its durable throughput"
                .formatted(second.disk().host(), second.verdict().replace(OF_FASTEST, ""))
            : "";
    List<String> ofCpu =
        group.disks().stream()
            .map(RankedDisk::disk)
            .filter(it -> it.log() != null && it.log().isLimitedByCpu())
            .map(MeasuredDisk::host)
            .toList();
    return group
            .leader()
            .map(first -> first.disk().host() + " is the fastest of " + disks + gap)
            .orElse("None of " + disks + " is faster than all others")
        + (ofCpu.isEmpty()
            ? ""
            : ". The CPU limited %s, so this does not rank the disks themselves; compare their sync times"
                .formatted(Phrases.first(MAX_NAMED, ", ", ofCpu)));
  }

  private static Comparator<MeasuredDisk> order() {
    return Comparator.comparing((MeasuredDisk disk) -> !keepsData(disk))
        .thenComparing(fastestFirst(MeasuredDisk::manyWriters))
        .thenComparing(fastestFirst(MeasuredDisk::oneWriter));
  }

  private static Comparator<MeasuredDisk> fastestFirst(Function<MeasuredDisk, DurableLog> log) {
    return Comparator.comparing(
        log,
        Comparator.nullsLast(Comparator.comparingDouble(DurableLog::commitsPerSecond).reversed()));
  }

  private static boolean keepsData(MeasuredDisk disk) {
    return !disk.ignoresFlushes() && !(disk.log() == null && disk.losesData());
  }

  /** Returns a disk's standing against the fastest disk of its group. */
  private static String verdict(MeasuredDisk disk, List<MeasuredDisk> alike) {
    if (!keepsData(disk)) {
      return disk.ignoresFlushes() ? "ignores flushes" : "loses data";
    }
    if (disk.log() == null) {
      return "not measured";
    }
    MeasuredDisk first = alike.getFirst();
    boolean many = disk.manyWriters() != null && first.manyWriters() != null;
    DurableLog own = many ? disk.manyWriters() : disk.oneWriter();
    DurableLog best = many ? first.manyWriters() : first.oneWriter();
    if (alike.size() == 1 || own == null || best == null || own.isInDoubt() || best.isInDoubt()) {
      return "not compared";
    }
    if (disk.equals(first)) {
      return "fastest";
    }
    long percent = Math.round(100 * own.commitsPerSecond() / best.commitsPerSecond());
    return best.leads(own) ? (percent == 0 ? "<1" : percent) + " %" + OF_FASTEST : NO_DIFFERENCE;
  }

  private static List<String> remarks(MeasuredDisk disk, String usualVersion) {
    List<String> remarks = new ArrayList<>(disk.remarks());
    if (!disk.version().equals(usualVersion)) {
      remarks.add("measured with Ackmark version " + disk.version() + ", not " + usualVersion);
    }
    return remarks;
  }

  /** Returns the most frequent text, or the first of several equally frequent ones. */
  private static String mostFrequent(List<String> texts) {
    return Groups.by(texts, text -> text).values().stream()
        .reduce((largest, next) -> next.size() > largest.size() ? next : largest)
        .map(List::getFirst)
        .orElse("");
  }
}
