package org.ackmark.quorum.register;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.MessageTooLargeException;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Timer;

/**
 * Sends one request to several replicas and completes when a quorum has answered. Each replica
 * counts once, however often it answers, and not if its directory is lost meanwhile. Never blocks;
 * answers may arrive on any thread.
 *
 * @param <A> the type of reply that counts towards the quorum
 */
final class Round<A extends Message> {
  private final CoordinatorContext means;
  private final Phase phase;
  private final Class<A> answerType;
  private final int needed;
  private final CompletableFuture<Map<NodeId, A>> outcome = new CompletableFuture<>();

  // guarded by this
  private final Map<NodeId, A> answers = new LinkedHashMap<>();
  private final Map<NodeId, Long> lossesAtAnswer = new LinkedHashMap<>(); // see Members
  private final Map<NodeId, String> refusals = new LinkedHashMap<>();
  private boolean substituted;
  private List<NodeId> reserve = List.of();
  private BiConsumer<NodeId, A> late = (replica, answer) -> {};

  private Message request;
  private HedgeDelay hedge;
  private int replicas; // those asked, to be asked, or known to have answered

  /** Creates a round that ends when {@code needed} replicas have answered. */
  Round(CoordinatorContext means, Phase phase, Class<A> answerType, int needed) {
    this.means = means;
    this.phase = phase;
    this.answerType = answerType;
    this.needed = needed;
  }

  /**
   * Counts replicas that need not be asked. Must be called before {@link #ask}.
   *
   * @param losses the value of {@link Members#losses} before they answered
   */
  Round<A> knowing(Collection<NodeId> known, A answer, long losses) {
    for (NodeId replica : known) {
      answers.put(replica, answer);
      lossesAtAnswer.put(replica, losses);
    }
    return this;
  }

  /** Allows other nodes to answer for replicas. Then refusals alone do not end the round. */
  synchronized void allowSubstitutes() {
    substituted = true;
  }

  /**
   * Asks the replicas, and gives up at the deadline.
   *
   * @param targets the replicas; those to be asked first come first
   * @return the first {@code needed} answers
   */
  CompletionStage<Map<NodeId, A>> ask(
      Message message, List<NodeId> targets, HedgeDelay delay, long deadlineNs) {
    request = message;
    hedge = delay;
    replicas = answers.size() + targets.size();
    long nowNs = means.timer().nowNs();
    Runnable expire = () -> fail("timed out after " + means.options().timeout() + absences());
    cancelAtTheEnd(means.timer().schedule(Math.max(0, deadlineNs - nowNs), expire));
    retryLater(targets);
    int atFirst = firstAsked(targets.size(), delay.delayNs());
    hold(targets.subList(atFirst, targets.size()), delay.delayNs());
    targets.subList(0, atFirst).forEach(this::send);
    return outcome;
  }

  /**
   * Asks silent replicas again. A request may be handled twice, because a replica keeps the higher
   * tag.
   */
  private void retryLater(List<NodeId> targets) {
    long retryNs = means.options().retry().toNanos();
    if (retryNs > 0 && !outcome.isDone()) {
      cancelAtTheEnd(means.timer().schedule(retryNs, () -> retry(targets)));
    }
  }

  private void retry(List<NodeId> targets) {
    if (outcome.isDone()) {
      return;
    }
    List<NodeId> silent;
    synchronized (this) {
      silent =
          targets.stream()
              .filter(node -> !answers.containsKey(node) && !refusals.containsKey(node))
              .filter(node -> !reserve.contains(node))
              .toList();
    }
    silent.forEach(this::send);
    retryLater(targets);
  }

  private int firstAsked(int targets, long delayNs) {
    return delayNs == 0 ? targets : Math.min(targets, Math.max(0, needed - answers.size()));
  }

  private void hold(List<NodeId> others, long delayNs) {
    if (!others.isEmpty()) {
      synchronized (this) {
        reserve = List.copyOf(others);
      }
      cancelAtTheEnd(means.timer().schedule(delayNs, this::askReserve));
    }
  }

  private void cancelAtTheEnd(Timer.Pending pending) {
    CompletionStage<?> end = outcome;
    end.whenComplete((reached, failure) -> pending.cancel());
  }

  private void askReserve() {
    List<NodeId> others;
    synchronized (this) {
      others = reserve;
      reserve = List.of();
    }
    others.forEach(this::send);
  }

  private void send(NodeId replica) {
    long sentNs = means.timer().nowNs();
    try {
      means
          .members()
          .send(replica, request, (reply, losses) -> replied(replica, reply, losses, sentNs));
    } catch (MessageTooLargeException e) {
      outcome.completeExceptionally(e); // too large for every replica
    }
  }

  private void replied(NodeId replica, Message reply, long losses, long sentNs) {
    if (answerType.isInstance(reply)) {
      hedge.observed(means.timer().nowNs() - sentNs);
      answered(replica, answerType.cast(reply), losses);
    } else if (reply instanceof Members.TooLarge(MessageTooLargeException failure)) {
      outcome.completeExceptionally(failure);
    } else if (reply instanceof RegisterMessage.Refused refused) {
      refused(replica, refused.reason());
    } else {
      throw new IllegalArgumentException(
          "from=" + replica + " reply=" + reply.getClass().getSimpleName());
    }
  }

  /**
   * Counts an answer of that replica, unless one was counted before.
   *
   * @param losses the value of {@link Members#losses} before the replica was asked
   */
  void answered(NodeId replica, A answer, long losses) {
    Map<NodeId, A> enough = null;
    BiConsumer<NodeId, A> latecomer = null;
    List<NodeId> lost = List.of();
    synchronized (this) {
      if (answers.putIfAbsent(replica, answer) != null) {
        return;
      }
      lossesAtAnswer.put(replica, losses);
      if (answers.size() == needed) {
        lost = dropLost();
        enough = lost.isEmpty() ? new LinkedHashMap<>(answers) : null;
      } else if (answers.size() > needed) {
        latecomer = late;
      }
    }
    lost.forEach(this::send);
    if (enough != null) {
      outcome.complete(enough);
    } else if (latecomer != null) {
      latecomer.accept(replica, answer);
    }
  }

  /** Forgets the answers of directories that were lost since, and returns their replicas. */
  private List<NodeId> dropLost() {
    List<NodeId> lost = new ArrayList<>();
    lossesAtAnswer.forEach((replica, losses) -> {
      if (means.members().isLostSince(replica, losses) && answers.remove(replica) != null) {
        lost.add(replica);
      }
    });
    return lost;
  }

  private void refused(NodeId replica, String reason) {
    boolean hopeless;
    synchronized (this) {
      refusals.put(replica, reason);
      hopeless = !substituted && replicas - refusals.size() < needed;
    }
    if (hopeless) {
      fail(replica + ": " + reason);
    } else {
      askReserve(); // this replica will not answer, so the others are asked now
    }
  }

  private String absences() {
    Map<NodeId, String> problems = means.members().problems();
    StringBuilder text = new StringBuilder();
    for (NodeId replica : means.options().replicas()) {
      if (problems.containsKey(replica)) {
        text.append("; %s does not count: %s".formatted(replica, problems.get(replica)));
      } else {
        silence(replica).ifPresent(why -> text.append("; %s: %s".formatted(replica, why)));
      }
    }
    return text.toString();
  }

  private void fail(String why) {
    QuorumNotReachedException failure;
    synchronized (this) {
      failure =
          new QuorumNotReachedException(
              phase, needed, answers.size(), refusals.size(), replicas, why);
    }
    outcome.completeExceptionally(failure);
  }

  /** Sets a listener for answers that arrive when there are enough already. */
  synchronized void whenLate(BiConsumer<NodeId, A> listener) {
    late = listener;
  }

  /** Says why the replica's answer is missing; empty if it is there. */
  synchronized Optional<String> silence(NodeId replica) {
    return hasAnswered(replica)
        ? Optional.empty()
        : Optional.of(refusals.getOrDefault(replica, "it does not answer"));
  }

  synchronized boolean hasAnswered(NodeId replica) {
    return answers.containsKey(replica);
  }
}
