package org.ackmark.quorum.log;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.Wal;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogStore;

/**
 * Writes to whoever leads a simulated log or store, or believes so, and checks that each leader
 * that serves holds what was acknowledged before.
 */
final class SimClients {
  /** {@code store} is null for a plain log. */
  record Lead(NodeId node, Replica replica, QuorumWal log, LogStore store) {}

  private record Acknowledged(long lsn, String text, Term term) {}

  private final SimLogs logs;
  private final boolean stores;
  private final SplittableRandom random;
  private final Consumer<String> lost;
  private final List<Lead> leads = new ArrayList<>();
  private final List<Acknowledged> acknowledged = new ArrayList<>();
  private final Map<Long, String> byLsn = new HashMap<>();
  private long puts;
  NodeId damaged; // whose files may be unreadable; null for none

  SimClients(SimLogs logs, SplittableRandom random, Consumer<String> lost) {
    this(logs, logs.snapshots, random, lost);
  }

  SimClients(SimLogs logs, boolean stores, SplittableRandom random, Consumer<String> lost) {
    this.stores = stores;
    this.logs = logs;
    this.random = random;
    this.lost = lost;
  }

  /** The text of each acknowledged write, by LSN. It is a part of the record, also in a store. */
  Map<Long, String> texts() {
    return byLsn;
  }

  int acknowledged() {
    return acknowledged.size();
  }

  List<Lead> leads() {
    leads.removeIf(lead -> logs.replica(lead.node) != lead.replica || !logs.node(lead.node).isUp());
    return List.copyOf(leads);
  }

  /** Completes with the leader once it serves, and has been checked. */
  CompletableFuture<Lead> start(NodeId node, List<NodeId> members, int w) {
    leads.removeIf(lead -> lead.node.equals(node));
    Replica replica = logs.replica(node);
    return logs.start(node, members, w).thenApply(log -> serves(node, replica, log));
  }

  private Lead serves(NodeId node, Replica replica, QuorumWal log) {
    try {
      Lead lead = new Lead(node, replica, log, stores ? logs.store(node, log) : null);
      leads.removeIf(other -> other.node.equals(node));
      leads.add(lead);
      check(lead);
      return lead;
    } catch (IOException e) {
      if (!node.equals(damaged)) {
        lost.accept(node + " leads, but its store can't be read: " + e.getMessage());
      }
      throw new UncheckedIOException(e);
    }
  }

  /** A leader of a higher term may have begun already, unknown to this one. */
  void check(Lead lead) throws IOException {
    missing(lead.log, lead.store, lead.log.term(), Long.MAX_VALUE)
        .ifPresent(what ->
            lost.accept("%s leads term=%s without %s".formatted(lead.node, lead.log.term(), what)));
  }

  /** Names a write up to that term and LSN which the store lacks, or the log if that is null. */
  Optional<String> missing(Wal log, LogStore store, Term term, long lastLsn) throws IOException {
    Map<Long, String> found = store == null ? SimLogs.contents(log) : Map.of();
    for (Acknowledged each : acknowledged) {
      boolean holds =
          store == null
              ? each.lsn < log.firstLsn() || each.text.equals(found.get(each.lsn))
              : store.get(Bytes.utf8(each.text)).isPresent();
      if (!holds && !each.term.isAbove(term) && each.lsn <= lastLsn) {
        return Optional.of("the acknowledged lsn=%s of term=%s".formatted(each.lsn, each.term));
      }
    }
    return Optional.empty();
  }

  /** Writes to one of the leaders, which now and then discards its old records. */
  void write() {
    List<Lead> alive = leads();
    if (!alive.isEmpty()) {
      Lead lead = alive.get(random.nextInt(alive.size()));
      var _ = put(lead);
      if (random.nextInt(30) == 0) {
        clean(lead);
      }
    }
  }

  CompletableFuture<?> put(Lead lead) {
    String text = ++puts + " of " + lead.node + "x".repeat(random.nextInt(100));
    CompletableFuture<?> outcome =
        lead.store == null
            ? SimLogs.put(lead.log, text)
            : lead.store.putAsync(Bytes.utf8(text), Bytes.utf8("1")).toCompletableFuture();
    long lsn = lead.log.appendedLsn();
    return outcome.whenComplete((_, failure) -> {
      if (failure == null) {
        acknowledge(new Acknowledged(lsn, text, lead.log.term()));
      } else if (!(failure instanceof TooFewReplicasException)) {
        leads.remove(lead);
      }
    });
  }

  private void acknowledge(Acknowledged record) {
    acknowledged.add(record);
    if (byLsn.putIfAbsent(record.lsn, record.text) != null) {
      lost.accept("lsn=" + record.lsn + " was acknowledged twice");
    }
  }

  /** Takes a snapshot, or discards some records of a plain log. */
  void clean(Lead lead) {
    try {
      if (lead.store != null && lead.store.visibleLsn() <= lead.log.durableLsn()) {
        lead.store.snapshot();
      } else if (lead.store == null) {
        lead.log.truncateBefore(Math.max(1, lead.log.durableLsn() - random.nextInt(100)));
      }
    } catch (IOException e) {
      // deposed, or its term is being renewed
    } catch (InterruptedException e) {
      throw new IllegalStateException("nobody interrupts a simulation", e);
    }
  }
}
