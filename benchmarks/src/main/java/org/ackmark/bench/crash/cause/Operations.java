package org.ackmark.bench.crash.cause;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.ackmark.bench.crash.driver.OperationHistory.Line;
import org.ackmark.bench.crash.lab.Acknowledgement;
import org.ackmark.bench.crash.lab.Commit;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.results.stats.Bisection;

/**
 * The times at which a crash-tested program started and acknowledged its operations. The program
 * prints a line for each of these events. The time of an event is taken from the system call that
 * printed the line, if that call was traced. The time at which the test reads the line is less
 * accurate, because the next operation has often made its system calls by then. Immutable.
 */
final class Operations {
  /**
   * An acknowledged operation.
   *
   * @param readNs when its acknowledgement was read, from which time on it must survive
   */
  record Ack(String id, long beganNs, long ackedNs, long readNs) {
    /** Returns whether it is the end of a command that runs without a driver. */
    boolean endsCommand() {
      return id.equals("run");
    }

    String label() {
      return endsCommand() ? "end" : "ack " + id;
    }

    boolean spans(FileCall call) {
      return beganNs <= call.startNs() && call.startNs() <= ackedNs;
    }
  }

  private final List<Ack> acks = new ArrayList<>();
  private final List<Long> beginsNs = new ArrayList<>();

  private final boolean overlap;

  Operations(List<Line> lines, List<FileCall> calls) {
    long[] printedNs = printed(lines, calls);
    Map<String, Long> open = new HashMap<>();
    long earlierReadNs = 0;
    for (int i = 0; i < lines.size(); i++) {
      Line line = lines.get(i);
      if (i > 0 && lines.get(i - 1).readNs() != line.readNs()) {
        earlierReadNs = lines.get(i - 1).readNs();
      }
      boolean exact = printedNs[i] != 0;
      String[] words = line.text().strip().split("\\s+", 3);
      if (words[0].equals("begin")) {
        beginsNs.add(exact ? printedNs[i] : earlierReadNs);
        open.put(words[1], beginsNs.getLast());
      } else if (words[0].equals("ack")) {
        long ackedNs = exact ? printedNs[i] : line.readNs();
        acks.add(new Ack(words[1], open.remove(words[1]), ackedNs, line.readNs()));
      }
    }
    overlap = anyOverlap();
  }

  /** Creates the operations of a Java log, whose writer takes the times itself. */
  Operations(List<Commit> commits) {
    commits.stream()
        .sorted(Comparator.comparingLong(Commit::ackedNs))
        .forEach(
            c -> acks.add(new Ack(Long.toString(c.lsn()), c.begunNs(), c.ackedNs(), c.ackedNs())));
    commits.stream().map(Commit::begunNs).sorted().forEach(beginsNs::add);
    overlap = true; // those that were never acknowledged are unknown
  }

  private boolean anyOverlap() {
    return IntStream.range(1, acks.size())
        .anyMatch(i -> acks.get(i).beganNs < acks.get(i - 1).ackedNs);
  }

  /** Returns when the end of each line was printed; 0 where the calls do not show it. */
  private static long[] printed(List<Line> lines, List<FileCall> calls) {
    List<FileCall> output =
        calls.stream().filter(c -> c.kind() == FileCall.Kind.OUTPUT && !c.failed()).toList();
    long[] printedNs = new long[lines.size()];
    long needed = 0;
    long written = 0;
    int next = 0;
    for (int i = 0; i < lines.size(); i++) {
      needed += lines.get(i).text().getBytes(StandardCharsets.UTF_8).length + 1;
      while (written < needed && next < output.size()) {
        written += output.get(next++).length();
      }
      if (written < needed || output.get(next - 1).startNs() > lines.get(i).readNs()) {
        break; // some output was not traced, so that the later bytes can't be matched
      }
      printedNs[i] = output.get(next - 1).startNs();
    }
    return printedNs;
  }

  List<Ack> acks() {
    return acks;
  }

  /** Returns the oldest acknowledgement that a crash has undone, if the verdict knows one. */
  Optional<Ack> oldestLost(StateVerdict verdict) {
    Acknowledgement lost = verdict.oldestLost();
    // In Ackmark's logs, the acknowledgement of a later record may have covered this one first.
    return acks.stream()
        .filter(ack -> lost != null && ack.id.equals(lost.id()) && ack.readNs >= lost.atNs())
        .map(ack -> new Ack(ack.id, ack.beganNs, Math.min(ack.ackedNs, lost.atNs()), lost.atNs()))
        .findFirst();
  }

  /** Returns the first acknowledgement after a time. */
  Optional<Ack> after(long atNs) {
    int next = Bisection.first(0, acks.size(), i -> acks.get(i).ackedNs >= atNs);
    return next < acks.size() ? Optional.of(acks.get(next)) : Optional.empty();
  }

  /** Returns the first acknowledgement after a call, if it was read before the cut. */
  Optional<Ack> between(FileCall call, long cutNs) {
    // An operation that was already under way may have nothing to do with the call.
    return (overlap ? begunAfter(call) : after(call.endNs())).filter(ack -> ack.readNs <= cutNs);
  }

  /** Returns the first acknowledgement of an operation that began after a call. */
  Optional<Ack> begunAfter(FileCall call) {
    return acks.stream().filter(ack -> ack.beganNs >= call.endNs()).findFirst();
  }

  /** Returns whether operations overlap, so that the time of a call does not tell whose it is. */
  boolean overlap() {
    return overlap;
  }

  /** Returns when the last operation before a time began; 0 if none had. */
  long beganBefore(long atNs) {
    return beginsNs.reversed().stream().filter(ns -> ns <= atNs).findFirst().orElse(0L);
  }
}
