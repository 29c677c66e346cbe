package org.ackmark.bench.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The options that are listed under one heading in {@code --help}, the man pages and the command
 * reference.
 */
public record OptionGroup(String heading, List<OptionSpec> options) {
  /** The heading of the first group, which holds the usual options. */
  public static final String USUAL = "Options";

  /** A list of at most this many options is easier to read without further headings. */
  private static final int MAX_UNGROUPED = 8;

  private record Topic(String heading, List<String> names) {
    Topic(String heading, String names) {
      this(heading, List.of(names.split(" ")));
    }
  }

  /** The display order. An option that is not named here ends the first group. */
  private static final List<Topic> TOPICS =
      List.of(
          new Topic(
              USUAL,
              "--slo --rate --lose --variant --class --fs --states --time --dir --out -p"
                  + " --dry-run"),
          new Topic(
              "Workload",
              "--record-bytes --record-sizes --writers --shards --threads --arrival --bursts"
                  + " --warm-up --store --workload"),
          new Topic("Background I/O", "--background --background-dir"),
          new Topic(
              "Testing another program",
              "--run --prepare --check --cut-after --exec --promise --operations --cost --user"),
          new Topic("Test disk", "--size --like"),
          new Topic("Examining a saved crash state", "--replay --before --mount"),
          new Topic("Comparing builds", "--against --build --handicap"),
          new Topic(
              "Your own log or setting",
              "--log --log-path --tuned --current --crashes --known-flaws --fail-fast"),
          new Topic("Replication", "--quorum --survive --level --protocol --fault --hedging"),
          new Topic(
              "Replica placement",
              "--ssh --hosts --processes --namespaces --loopback --zones --leader --failures"),
          new Topic("Network emulation", "--delay --loss --bandwidth"),
          new Topic("Files for CI", "--junit --markdown --history"),
          new Topic("Apache Ratis", "--engine --sync --reads"),
          new Topic(
              "General", "--help --verbose --json --list --allow-busy --strict --resume --seed"));

  public OptionGroup {
    options = List.copyOf(options);
  }

  /** Returns the visible options of a command, the usual ones first. No group is empty. */
  public static List<OptionGroup> of(CommandSpec command) {
    Map<String, OptionSpec> left = new TreeMap<>();
    command.options().stream()
        .filter(option -> !option.hidden())
        .forEach(option -> left.put(option.longestName(), option));
    boolean grouped = left.size() > MAX_UNGROUPED;
    List<OptionSpec> usual = take(left, TOPICS.getFirst());
    List<OptionGroup> groups = new ArrayList<>();
    for (Topic topic : TOPICS.subList(1, TOPICS.size())) {
      // A topic applies only with its first option: without --run, --check means something else.
      if (left.containsKey(topic.names.getFirst())) {
        groups.add(new OptionGroup(topic.heading, take(left, topic)));
      }
    }
    usual.addAll(left.values());
    if (!grouped) {
      groups.forEach(group -> usual.addAll(group.options));
      groups.clear();
    }
    if (!usual.isEmpty()) {
      groups.addFirst(new OptionGroup(USUAL, usual));
    }
    return groups;
  }

  private static List<OptionSpec> take(Map<String, OptionSpec> left, Topic topic) {
    List<OptionSpec> taken = new ArrayList<>();
    for (String name : topic.names) {
      if (left.containsKey(name)) {
        taken.add(left.remove(name));
      }
    }
    return taken;
  }
}
