package org.ackmark.quorum.log;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;

/** Makes one mistake with the directories or settings of a simulated log, and mends it later. */
final class SimOperator {
  enum Mistake {
    /** A node gets the directory of another log. */
    FOREIGN_DIRECTORY,
    /** Two nodes get each other's directories. */
    SWAPPED_DIRECTORIES,
    /** A node gets a copy of another node's directory. */
    CLONED_DIRECTORY,
    UNMOUNTED_VOLUME,
    /** A node gets a copy of its directory that all the others know to be out of date. */
    OLDER_COPY,
    /** No mistake: a disk is lost, and replaced as the manual says. */
    REPLACED_DISK,
    OTHER_W,
    FEWER_MEMBERS,
    OTHER_SNAPSHOT_SETTING,
    /**
     * A node gets a copy that the others may not know to be out of date; can't always be detected.
     */
    RECENT_COPY;

    /** Whether the manual promises a refusal also if the node has never joined the log. */
    boolean suitsANewNode() {
      return this == FOREIGN_DIRECTORY || this == CLONED_DIRECTORY;
    }
  }

  private static final Map<List<Object>, SimDisk> FOREIGN = new ConcurrentHashMap<>();

  final Mistake mistake;
  final NodeId node;
  private final NodeId other;
  private final SimLogs logs;
  private final SplittableRandom random;
  private final Map<NodeId, SimDisk> own = new TreeMap<>(); // taken from their nodes
  private final Map<NodeId, String> misplaced = new TreeMap<>(); // as they were put in
  private SimDisk copy;
  private int w;
  private List<NodeId> members;

  SimOperator(SimLogs logs, SplittableRandom random) {
    this.logs = logs;
    this.random = random;
    this.mistake = Mistake.values()[random.nextInt(Mistake.values().length)];
    int index = random.nextInt(logs.members.size());
    this.node = logs.members.get(index);
    this.other = logs.members.get((index + 1) % logs.members.size());
    this.w = logs.quorum.w();
    this.members = logs.members;
  }

  /** The W that leaders are started with now. */
  int w() {
    return w;
  }

  List<NodeId> members() {
    return members;
  }

  void takeCopy() {
    copy = logs.copyOf(node);
  }

  /** Whether the node has a directory of another log, whose leader would serve that log. */
  boolean isForeign(NodeId id) {
    return mistake == Mistake.FOREIGN_DIRECTORY && misplaced.containsKey(id);
  }

  void blunder() {
    int n = logs.members.size();
    switch (mistake) {
      case FOREIGN_DIRECTORY -> misplace(node, foreign(random.nextBoolean() ? 1 : 40));
      case SWAPPED_DIRECTORIES -> {
        misplace(node, logs.unmount(other));
        misplace(other, own.get(node));
      }
      case CLONED_DIRECTORY -> misplace(node, logs.copyOf(other));
      case UNMOUNTED_VOLUME -> misplace(node, new SimDisk("empty"));
      case OLDER_COPY, RECENT_COPY -> {
        own.put(node, logs.unmount(node));
        logs.mount(node, copy);
      }
      case REPLACED_DISK -> {
        own.put(node, logs.unmount(node));
        logs.replace(node);
      }
      case OTHER_W -> w = (w + random.nextInt(n - 1)) % n + 1;
      case FEWER_MEMBERS -> {
        members = logs.members.stream().filter(id -> !id.equals(node)).toList();
        w = Math.min(w, members.size());
      }
      case OTHER_SNAPSHOT_SETTING -> reopen(true);
    }
  }

  private void misplace(NodeId id, SimDisk wrong) {
    own.put(id, logs.unmount(id));
    logs.mount(id, wrong);
    misplaced.put(id, describe(logs.replica(id)));
  }

  private static String describe(Replica replica) {
    Membership membership = replica.describe().membership();
    return "%s node=%s promised=%s lsn=%s"
        .formatted(
            membership.log(), membership.node(), replica.promised(), replica.log().appendedLsn());
  }

  /** All nodes but one get the other setting. */
  private void reopen(boolean wrongly) {
    for (NodeId id : logs.members) {
      if (!id.equals(node)) {
        var _ =
            wrongly
                ? logs.withOtherSnapshotSetting.add(id)
                : logs.withOtherSnapshotSetting.remove(id);
        logs.restart(id, CrashClass.PROCESS);
      }
    }
  }

  /** Says which misplaced directory was changed; empty for none. All nodes must be running. */
  String changed() {
    for (Map.Entry<NodeId, String> each : misplaced.entrySet()) {
      String now = describe(logs.replica(each.getKey()));
      if (!now.equals(each.getValue())) {
        return "the misplaced directory of %s went from %s to %s"
            .formatted(each.getKey(), each.getValue(), now);
      }
    }
    return "";
  }

  /** A directory may be given up only where another copy of each record exists. */
  void mend() {
    w = logs.quorum.w();
    members = logs.members;
    boolean givesUp = w > 1 && random.nextBoolean();
    switch (mistake) {
      case OTHER_SNAPSHOT_SETTING -> reopen(false);
      case RECENT_COPY -> {}
      case OLDER_COPY, REPLACED_DISK -> own.forEach(givesUp ? (_, _) -> {} : logs::mount);
      case UNMOUNTED_VOLUME -> own.forEach(givesUp ? (id, _) -> logs.replace(id) : logs::mount);
      default -> own.forEach(logs::mount);
    }
  }

  /** The node's directory in a log with the same settings, after so many starts. */
  private SimDisk foreign(int starts) {
    return FOREIGN.computeIfAbsent(
        List.of(logs.quorum, logs.snapshots, node, starts),
        _ -> {
          SimLogs.Setup setup =
              SimLogs.Setup.of(logs.quorum).withRules(GuardMutant.CORRECT.rules(-1), disk -> disk);
          try (SimLogs foreign = new SimLogs(logs.snapshots ? setup.withSnapshots() : setup)) {
            for (int i = 0; i < starts; i++) {
              foreign.putAll(foreign.lead(node), "foreign");
            }
            return foreign.unmount(node);
          }
        });
  }
}
