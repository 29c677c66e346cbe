package org.ackmark.quorum.register;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.ackmark.quorum.net.MessageTooLargeException;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.store.Bytes;

/**
 * Fills a replica that has lost its directory: reads the registers from enough other replicas, one
 * page at a time, and gives it the newest of each. The replica stores how far it has come, so any
 * coordinator can continue. If several try at once, those whose page comes second stand back.
 * Thread-safe; never blocks.
 */
final class Refill {
  private static final int MIN_PAGE_BYTES = 4 << 10;
  private static final int MAX_PAGE_BYTES = 1 << 20;

  /** A page may take this part of the timeout to cross a link, which it shares with the calls. */
  private static final int PAGES_IN_TIMEOUT = 16;

  private static final HedgeDelay AT_ONCE = HedgeDelay.of(new Hedging.AllAtOnce());

  private final CoordinatorContext means;
  private final Map<Roster.Seat, Long> busyUntilNs = new HashMap<>(); // guarded by this
  private final Map<NodeId, String> failures = new ConcurrentHashMap<>();
  private volatile boolean closed;

  Refill(CoordinatorContext means) {
    this.means = means;
  }

  /** Starts to fill each replica whose seat is known well enough, unless that is under way. */
  void startWhatIsReady() {
    for (NodeId node : means.options().replicas()) {
      means
          .members()
          .ask(known ->
              known
                  .readyToFill(node)
                  .map(seat ->
                      new Job(
                          node,
                          seat,
                          known.sourcesNeeded(node),
                          known.identity(node).orElseThrow().fillFrom())))
          .ifPresent(this::start);
    }
  }

  /** The filling of one seat from the key {@code from} on, which needs so many sources. */
  private record Job(NodeId node, Roster.Seat seat, int sources, Bytes from) {}

  private void start(Job job) {
    if (job.sources == 0) {
      give(job, Upkeep.Page.NOTHING, () -> {});
    } else if (claim(job.seat)) {
      fetch(job, MIN_PAGE_BYTES, Long.MAX_VALUE);
    }
  }

  private synchronized boolean claim(Roster.Seat seat) {
    long nowNs = means.timer().nowNs();
    busyUntilNs.values().removeIf(untilNs -> nowNs - untilNs >= 0);
    return busyUntilNs.putIfAbsent(seat, means.deadlineNs()) == null;
  }

  private synchronized void renew(Roster.Seat seat) {
    busyUntilNs.put(seat, means.deadlineNs());
  }

  /** Pages double while they take little longer than the fastest one so far, and else halve. */
  private void fetch(Job job, int pageBytes, long fastestNs) {
    if (closed) {
      return;
    }
    renew(job.seat);
    int maxBytes = Math.min(pageBytes, means.network().mostPayloadBytes() / 2);
    long startNs = means.timer().nowNs();
    List<NodeId> others =
        means
            .members()
            .ask(known ->
                means.options().replicas().stream()
                    .filter(node -> !node.equals(job.node) && known.identity(node).isPresent())
                    .toList());
    new Round<>(means, Phase.QUERY, Upkeep.Page.class, job.sources)
        .ask(new Upkeep.Scan(job.seat, job.from, maxBytes), others, AT_ONCE, means.deadlineNs())
        .thenAccept(pages -> {
          renew(job.seat);
          long tookNs = means.timer().nowNs() - startNs;
          boolean quick =
              tookNs - fastestNs < means.options().timeout().toNanos() / PAGES_IN_TIMEOUT;
          int nextBytes =
              Math.clamp(quick ? 2L * pageBytes : pageBytes / 2, MIN_PAGE_BYTES, MAX_PAGE_BYTES);
          Upkeep.Page page = merged(pages.values()).within(maxBytes);
          Job rest = new Job(job.node, job.seat, job.sources, page.next());
          giveAnySize(job, page, () -> fetch(rest, nextBytes, Math.min(fastestNs, tookNs)));
        })
        .exceptionally(failure -> {
          failures.put(job.node, "the last attempt failed: " + reason(Stages.cause(failure)));
          return null;
        });
  }

  /** The message of a round would include this one again, and grow with every attempt. */
  private static String reason(Throwable failure) {
    return failure instanceof QuorumNotReachedException few
        ? "%s of the %s sources that it needs answered".formatted(few.answered(), few.needed())
        : failure.toString();
  }

  /** The newest of each register, as far as all the pages go. */
  private static Upkeep.Page merged(Collection<Upkeep.Page> pages) {
    Optional<Bytes> end =
        pages.stream()
            .filter(page -> !page.isLast())
            .map(Upkeep.Page::next)
            .min(Comparator.naturalOrder());
    NavigableMap<Bytes, RegisterMessage.Store> newest = new TreeMap<>();
    for (Upkeep.Page page : pages) {
      for (RegisterMessage.Store register : page.registers()) {
        newest.merge(register.key(), register, (a, b) -> a.tag().isOlderThan(b.tag()) ? b : a);
      }
    }
    return new Upkeep.Page(
        List.copyOf(end.map(newest::headMap).orElse(newest).values()), end.orElse(Bytes.EMPTY));
  }

  /** A register may fit into a message only by itself. The page then follows without it. */
  private void giveAnySize(Job job, Upkeep.Page page, Runnable next) {
    try {
      give(job, page, next);
    } catch (MessageTooLargeException e) {
      List<RegisterMessage.Store> registers = page.registers();
      if (registers.size() != 1) {
        throw e;
      }
      means
          .network()
          .send(
              means.self(),
              job.node,
              registers.getFirst(),
              (_, reply) -> {
                if (reply instanceof RegisterMessage.Refused(String reason)) {
                  failures.put(job.node, reason);
                } else {
                  give(job, new Upkeep.Page(List.of(), page.next()), next);
                }
              });
    }
  }

  private void give(Job job, Upkeep.Page page, Runnable next) {
    Roster roster = means.members().ask(Standings::roster);
    Upkeep.Enrol enrol = new Upkeep.Enrol(job.seat.directory(), job.seat.node(), roster);
    Upkeep.Fill fill = new Upkeep.Fill(enrol, job.seat.generation(), job.from, page);
    AtomicBoolean continued = new AtomicBoolean(); // the network may repeat the reply
    means
        .network()
        .send(
            means.self(),
            job.node,
            fill,
            (_, reply) -> {
              switch (reply) {
                case Upkeep.Filled(Identity identity) -> {
                  failures.remove(job.node);
                  learn(job.node, identity);
                  if (!page.isLast() && !continued.getAndSet(true)) {
                    next.run();
                  }
                }
                case Upkeep.Described(Identity identity) -> learn(job.node, identity);
                case RegisterMessage.Refused(String reason) -> failures.put(job.node, reason);
                default ->
                    throw new IllegalArgumentException("from=" + job.node + " reply=" + reply);
              }
            });
  }

  private void learn(NodeId node, Identity identity) {
    means.members().update(known -> known.learn(node, Optional.of(identity)));
  }

  /** Why the last page for the node has failed; empty if it has not. */
  Optional<String> failure(NodeId node) {
    return Optional.ofNullable(failures.get(node));
  }

  void close() {
    closed = true;
  }
}
