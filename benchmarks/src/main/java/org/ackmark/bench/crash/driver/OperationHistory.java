package org.ackmark.bench.crash.driver;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.ackmark.bench.crash.lab.Acknowledgement;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.stats.Bisection;
import org.ackmark.results.store.latency.LatencyHistogram;

/**
 * The operations of one crash test run, parsed from the driver's output. An acknowledgement is
 * timestamped when the test reads it. If reading is delayed, an operation may appear to have been
 * acknowledged only after the crash, and is then not required to survive. The test can therefore
 * miss a loss, but never reports a loss that did not happen. Thread-safe.
 */
public final class OperationHistory {
  private static final Pattern NANOSECONDS = Pattern.compile("[0-9]{1,15}");

  /** The versions of each key, the oldest first. The first of each is the initial content. */
  private final Map<String, List<Operation>> versions = new HashMap<>(); // guarded by this

  private final Map<String, Operation> open = new HashMap<>(); // by ID; guarded by this
  private final List<Acknowledgement> acks = new ArrayList<>(); // guarded by this
  private final List<Long> tookNs = new ArrayList<>(); // guarded by this
  private final Operation before;
  private final List<Line> lines = new ArrayList<>(); // guarded by this
  private int begun; // guarded by this
  private int failed; // guarded by this
  private int maxInFlight; // guarded by this
  private boolean takesTimes; // guarded by this

  /** A line that a driver printed, and when it was read. */
  public record Line(String text, long readNs) {}

  /**
   * Creates the history of a run that has not begun.
   *
   * @param held the initial values by key, which no crash may destroy
   */
  public OperationHistory(Map<String, String> held) {
    this(held, System.nanoTime());
  }

  private OperationHistory(Map<String, String> held, long preparedNs) {
    before = new Operation("prepare", 0, 0, preparedNs, held);
    before.acknowledge(1, preparedNs);
    held.keySet().forEach(key -> versions.put(key, new ArrayList<>(List.of(before))));
  }

  /** Returns the history of a run that printed these lines. */
  public static OperationHistory of(Map<String, String> held, List<Line> lines) {
    long startNs = lines.isEmpty() ? 0 : lines.getFirst().readNs();
    OperationHistory history = new OperationHistory(held, startNs);
    lines.forEach(line -> history.add(line.text(), line.readNs()));
    return history;
  }

  public synchronized List<Line> lines() {
    return List.copyOf(lines);
  }

  /** Adds a line of {@code run}. Throws a {@link UsageException} if it breaks the protocol. */
  synchronized void add(String line, long readNs) {
    lines.add(new Line(line, readNs));
    long number = lines.size() + 1L; // 1 is the initial content
    String[] words = Words.of(line);
    if (words[0].equals("begin") && words.length > 2) {
      begin(words[1], number, readNs, changes(line, words));
    } else if (words[0].equals("ack") && words.length == 2) {
      Operation operation = ended(words[1]);
      operation.acknowledge(number, readNs);
      acks.add(operation.acknowledgement());
      tookNs.add(operation.tookNs());
    } else if (words[0].equals("fail") && words.length == 2) {
      ended(words[1]); // it may have been applied nevertheless
      failed++;
    } else if (words[0].equals("took") && takesTimes) {
      addTimes(line, words, number, readNs);
    } else {
      throw unknown(line);
    }
  }

  /** Accepts {@code took NS...} from now on. Such a run can be timed, but not judged. */
  synchronized void takeTimes() {
    takesTimes = true;
  }

  private void addTimes(String line, String[] words, long number, long readNs) {
    for (int at = 1; at < words.length; at++) {
      if (!NANOSECONDS.matcher(words[at]).matches()) {
        throw unknown(line);
      }
      Operation operation = new Operation("timed", ++begun, number, readNs, Map.of());
      operation.acknowledge(number, readNs);
      acks.add(operation.acknowledgement());
      tookNs.add(Long.valueOf(words[at]));
    }
    maxInFlight = Math.max(maxInFlight, 1);
  }

  /** Returns the values by key that an operation writes; null for a deleted key. */
  private static Map<String, String> changes(String line, String[] words) {
    Map<String, String> changes = new HashMap<>();
    for (int at = 2; at < words.length; ) {
      if (words[at].equals("put") && at + 2 < words.length) {
        changes.put(words[at + 1], words[at + 2]);
        at += 3;
      } else if (words[at].equals("del") && at + 1 < words.length) {
        changes.put(words[at + 1], null);
        at += 2;
      } else {
        throw unknown(line);
      }
    }
    return changes;
  }

  private static UsageException unknown(String line) {
    return new UsageException(
        "the driver printed an invalid line '%s'; expected 'begin ID put KEY VALUE', 'ack ID' or"
                .formatted(Words.shortened(line))
            + " 'fail ID'; print other text to standard error");
  }

  private void begin(String id, long line, long readNs, Map<String, String> changes) {
    Operation operation = new Operation(id, ++begun, line, readNs, changes);
    if (open.putIfAbsent(id, operation) != null) {
      throw new UsageException(
          "the driver began operation %s twice with no 'ack' or 'fail' line in between"
              .formatted(id));
    }
    maxInFlight = Math.max(maxInFlight, open.size());
    for (String key : operation.keys()) {
      List<Operation> all = versions.computeIfAbsent(key, k -> new ArrayList<>(List.of(before)));
      Operation last = all.getLast();
      if (open.get(last.id()) == last) {
        throw new UsageException(
            "the driver began operation %s on key %s while operation %s was writing it; use one"
                    .formatted(id, Words.shortened(key), last.id())
                + " writer per key at a time");
      }
      all.add(operation);
    }
  }

  private Operation ended(String id) {
    Operation operation = open.remove(id);
    if (operation == null) {
      throw new UsageException(
          "the driver reported a result for operation %s without reporting its start; print 'begin %s ...' first"
              .formatted(id, id));
    }
    return operation;
  }

  synchronized int acknowledged() {
    return acks.size();
  }

  /** Returns all acknowledgements of the run, the oldest first. */
  public synchronized List<Acknowledgement> acknowledgements() {
    return List.copyOf(acks);
  }

  synchronized int failed() {
    return failed;
  }

  /** Returns the time from the first acknowledgement to the last; 0 if there are fewer than two. */
  synchronized long acknowledgingNs() {
    return acks.isEmpty() ? 0 : acks.getLast().atNs() - acks.getFirst().atNs();
  }

  /**
   * Returns what was acknowledged after the warm-up, which is a share of the time from the first
   * acknowledgement to the last. There must be an acknowledgement.
   */
  synchronized TimedCommits timed(Instant startedAt, double warmUpShare) {
    long warmNs = acks.getFirst().atNs() + (long) (warmUpShare * acknowledgingNs());
    int warming = (int) acknowledged(warmNs);
    LatencyHistogram times = new LatencyHistogram();
    tookNs.subList(warming, tookNs.size()).forEach(times::record);
    return new TimedCommits(
        startedAt, acks.getLast().atNs() - acks.get(warming - 1).atNs(), times, maxInFlight);
  }

  synchronized boolean arrivedAtOnce() {
    return !acks.isEmpty() && acknowledgingNs() == 0;
  }

  /** Returns the number of operations whose acknowledgement had been read at that time. */
  public synchronized long acknowledged(long atNs) {
    return Bisection.first(0, acks.size(), i -> acks.get(i).atNs() - atNs > 0);
  }

  /**
   * Compares the content after a crash with the acknowledgements before it.
   *
   * @throws UsageException if a line outside the protocol is all that may be wrong
   */
  synchronized StateVerdict judge(CheckedContent found, long atNs, DriverGuarantee promise) {
    StateVerdict verdict =
        found.failure().isPresent()
            ? new StateVerdict(found.refusal(), acknowledged(atNs))
            : new ContentChecker(versions, found, begun).judge(atNs, acknowledged(atNs), promise);
    if (verdict.isIntact() || found.failure().isPresent()) { // the line may have swallowed a key
      found.requireProtocol();
    }
    return verdict;
  }
}
