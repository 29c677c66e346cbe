package org.ackmark.bench.replicas;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.ToLongFunction;
import org.ackmark.bench.machine.RandomBytes;
import org.ackmark.bench.replicas.node.ControlMessage;
import org.ackmark.bench.replicas.node.NodeException;
import org.ackmark.bench.replicas.node.SyncProbe;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.Network;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.predict.OrderStatistic;
import org.ackmark.quorum.predict.Times;

/**
 * Predicts the latency of a replicated commit. To collect the data for the prediction, all replicas
 * concurrently write and sync a payload to a scratch file, bypassing their logs, and each replica's
 * latency is recorded. Not thread-safe.
 */
final class Forecaster {
  /** The first rounds are not measured, because their code is not compiled yet. */
  private static final int COLD_ROUNDS = 100;

  private static final long COLD_NS = 500_000_000; // on a slow link, compilation does not matter

  private static final int MAX_ROUNDS = 500;
  private static final int MIN_ROUNDS = 10;
  private static final long TIME_NS = 1_000_000_000;

  /** Reused JVMs have compiled this code already, and their observations are short. */
  private static final int KEPT_SHARE = 10;

  private static final long TIMEOUT_S = 10;

  private final NodeId self;
  private final List<NodeId> followers;
  private final Network network;
  private final SyncProbe here; // null if nothing is synced
  private final RandomBytes payloads;
  private final Map<NodeId, List<Answer>> answers = new TreeMap<>();

  /** The time of one replica for one round, and the part of it that its sync took. */
  private record Answer(long wholeNs, long syncNs) {}

  /**
   * Creates a forecaster for commits of one size. Without {@code here}, which syncs for the replica
   * in this process, nothing is synced.
   */
  Forecaster(RemoteNodes nodes, Network network, SyncProbe here, int payloadBytes) {
    this.self = nodes.here();
    this.followers = nodes.remaining();
    this.network = network;
    this.here = here;
    this.payloads = new RandomBytes(payloadBytes);
    answers.put(self, new ArrayList<>());
    followers.forEach(node -> answers.put(node, new ArrayList<>()));
  }

  /** Measures for up to two seconds, and returns the prediction for W replicas. */
  Forecast forecast(int w) throws IOException, InterruptedException {
    int share = ReusedNodes.wanted() ? KEPT_SHARE : 1;
    rounds(1, COLD_ROUNDS / share, COLD_NS / share);
    answers.values().forEach(List::clear);
    rounds(MIN_ROUNDS, MAX_ROUNDS / share, TIME_NS / share);
    OrderStatistic whole = statistic(w, Answer::wholeNs);
    Map<NodeId, Long> each = new TreeMap<>();
    answers.forEach((node, own) ->
        each.put(node, own.stream().mapToLong(Answer::wholeNs).sorted().toArray()[own.size() / 2]));
    return new Forecast(
        whole.percentileNs(50),
        whole.percentileNs(99),
        statistic(w, answer -> answer.wholeNs - answer.syncNs).percentileNs(50),
        statistic(w, Answer::syncNs).percentileNs(50),
        each);
  }

  private OrderStatistic statistic(int w, ToLongFunction<Answer> time) {
    return new OrderStatistic(
        answers.values().stream()
            .map(ofNode -> Times.of(ofNode.stream().mapToLong(time).toArray()))
            .toList(),
        w);
  }

  private void rounds(int minRounds, int maxRounds, long timeNs)
      throws IOException, InterruptedException {
    long endNs = System.nanoTime() + timeNs;
    for (int i = 0; i < minRounds || i < maxRounds && System.nanoTime() - endNs < 0; i++) {
      round();
    }
  }

  private void round() throws IOException, InterruptedException {
    Map<NodeId, CompletableFuture<Answer>> asked = new TreeMap<>();
    followers.forEach(node -> asked.put(node, new CompletableFuture<>()));
    var probe = new ControlMessage.Probe(payloads.next().slice(), here != null);
    long startNs = System.nanoTime();
    asked.forEach((node, answer) ->
        network.send(
            self,
            node,
            probe,
            (_, reply) -> replied(node, answer, reply, System.nanoTime() - startNs)));
    long hereNs = here == null ? 0 : here.syncNs();
    answers.get(self).add(new Answer(hereNs, hereNs));
    try {
      CompletableFuture<?>[] all = asked.values().toArray(CompletableFuture[]::new);
      CompletableFuture.allOf(all).get(TIMEOUT_S, TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      List<NodeId> silent =
          asked.keySet().stream().filter(node -> !asked.get(node).isDone()).toList();
      throw new NodeException(
          "%s has not answered a probe for %s s".formatted(NodeException.names(silent), TIMEOUT_S));
    } catch (ExecutionException e) {
      throw new NodeException(e.getCause().getMessage());
    }
    asked.forEach((node, answer) -> answers.get(node).add(answer.join()));
  }

  private static void replied(
      NodeId node, CompletableFuture<Answer> answer, Message reply, long wholeNs) {
    if (reply instanceof ControlMessage.Probed probed) {
      answer.complete(new Answer(wholeNs, probed.syncNs()));
    } else {
      answer.completeExceptionally(
          new NodeException("node " + node + " can't be probed: " + reply));
    }
  }
}
