package org.ackmark.bench.crash.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.ackmark.bench.crash.lab.Acknowledgement;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.input.UsageException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares a driver's output with its content after a crash. */
class OperationHistoryTest {
  private static final long START_NS = System.nanoTime();
  private static final DriverGuarantee POWER = DriverGuarantee.POWER;
  private static final DriverGuarantee ORDER = DriverGuarantee.parse("process,order");

  /**
   * Returns the history of lines that were read a nanosecond apart, starting at {@link #START_NS}.
   */
  private static OperationHistory run(Map<String, String> held, String... lines) {
    OperationHistory history = new OperationHistory(held);
    for (int i = 0; i < lines.length; i++) {
      history.add(lines[i], START_NS + i);
    }
    return history;
  }

  private static CheckedContent content(String... lines) {
    List<String> all = Stream.concat(Stream.of(lines), Stream.of("end " + lines.length)).toList();
    return CheckedContent.of(new DriverCallResult(false, 0, all, "", 1), true);
  }

  private static StateVerdict judge(OperationHistory history, String... found) {
    return history.judge(content(found), START_NS + 1_000, POWER);
  }

  /** Two clients; the second commit takes three lines, each a nanosecond after the other. */
  @Test
  void shouldTimeACommitFromTheLineBeforeItToItsAcknowledgement() {
    OperationHistory history =
        run(
            Map.of(),
            "begin 1 put a v",
            "ack 1",
            "begin 2 put a v",
            "begin 3 put b v",
            "fail 3",
            "ack 2",
            "begin 4 put b v");
    TimedCommits timed = history.timed(Instant.EPOCH, 0);
    assertEquals(3, timed.latencies().maxNs());
    assertEquals(2, timed.maxInFlight());
    assertEquals(4, history.acknowledgingNs(), "from the first acknowledgement to the last");
  }

  @Test
  void shouldAcceptTheLastAcknowledgedValueAndAnyLaterOne() {
    OperationHistory history =
        run(
            Map.of(),
            "begin 1 put k a",
            "ack 1",
            "begin 2 put k b",
            "ack 2",
            "begin 3 put k c",
            "fail 3",
            "begin 4 del k");
    for (String[] found : new String[][] {{"have k b"}, {"have k c"}, {}}) {
      StateVerdict judged = judge(history, found);
      assertTrue(judged.found().valid(), judged.found().detail());
      assertEquals(0, judged.loss().records(), judged.found().detail());
    }
    StateVerdict stale = judge(history, "have k a");
    assertEquals(1, stale.loss().records());
    assertEquals("ack 2 is lost: key k holds a, but should hold b", stale.found().detail());
  }

  @Test
  void shouldCountEachMissingOperationAndItsTime() {
    OperationHistory history =
        run(
            Map.of(),
            "begin 1 put a 1",
            "ack 1",
            "begin 2 put a 2",
            "ack 2",
            "begin 3 put b 3",
            "ack 3");
    StateVerdict judged = judge(history);
    assertEquals(3, judged.loss().records());
    assertEquals(4, judged.loss().windowNs());
    assertEquals(6, judged.loss().bytes());
  }

  @Test
  void shouldNotRequireWhatWasAcknowledgedAfterTheCrash() {
    OperationHistory history = run(Map.of(), "begin 1 put k a", "ack 1");
    assertEquals(0, history.judge(content(), START_NS, POWER).loss().records());
    assertEquals(1, history.judge(content(), START_NS + 1, POWER).loss().records());
    assertEquals(0, history.acknowledged(START_NS));
    assertEquals(1, history.acknowledged(START_NS + 1));
  }

  @Test
  void shouldRequireWhatWasPrepared() {
    OperationHistory history = run(Map.of("old", "x"), "begin 1 put k a");
    assertEquals(0, judge(history, "have old x").loss().records());
    DriverGuarantee nothing = DriverGuarantee.parse("nothing");
    StateVerdict excused = history.judge(content(), START_NS + 9, nothing);
    assertTrue(excused.found().valid());
    assertEquals(1, excused.loss().records());
  }

  @Test
  void shouldNotExcuseDestroyedDataAsTheLossOfAnOperation() {
    OperationHistory history =
        run(Map.of("a", "0", "host", "db", "old", "x"), "begin 1 put a 1 del old", "ack 1");
    DriverGuarantee process = DriverGuarantee.parse("process");
    StateVerdict emptied = history.judge(content(), START_NS + 9, process);
    assertEquals(ContentFault.HOLE, emptied.found().fault());
    assertEquals(
        "key host is missing: it held db before the run, and no operation touched it; 1 more key is"
            + " missing",
        emptied.text());
    assertEquals(
        "key a is missing: it held 0 before the run, and no operation deleted it",
        history.judge(content("have host db"), START_NS + 9, process).text());
    CheckedContent before = content("have a 0", "have host db", "have old x");
    assertTrue(history.judge(before, START_NS + 9, process).found().valid());
  }

  @Test
  void shouldNameTheOldestLostAcknowledgementAndNotTheFirstBegun() {
    OperationHistory history =
        run(Map.of("b", "x"), "begin 1 put a 1", "begin 2 del b", "ack 2", "ack 1");
    StateVerdict judged = judge(history, "have b x");
    assertEquals(new Acknowledgement("2", START_NS + 2), judged.oldestLost());
    assertEquals(
        "ack 2 is lost: key b holds x, but should be deleted; 1 more operation is missing",
        judged.text());
  }

  @ParameterizedTest
  @CsvSource({"have other a, PHANTOM", "have k z, WRONG_BYTES"})
  void shouldRefuseWhatWasNeverBegun(String found, ContentFault fault) {
    OperationHistory history = run(Map.of(), "begin 1 put k a", "ack 1");
    assertEquals(fault, judge(history, found).found().fault());
  }

  @Test
  void shouldRefuseHalfAnOperation() {
    OperationHistory history =
        run(Map.of(), "begin 1 put a 1 put b 1", "ack 1", "begin 2 put a 2 put b 2");
    assertTrue(judge(history, "have a 1", "have b 1").found().valid());
    assertTrue(judge(history, "have a 2", "have b 2").found().valid());
    assertEquals(ContentFault.HOLE, judge(history, "have a 2", "have b 1").found().fault());
  }

  /** Key a may hold the value of operation 1 or 3; only 1 is consistent with the other keys. */
  @Test
  void shouldNotReportALossForAmbiguousValues() {
    OperationHistory history =
        run(
            Map.of(),
            "begin 1 put a same",
            "ack 1",
            "begin 2 put a other",
            "fail 2",
            "begin 3 put a same put b 3");
    assertTrue(judge(history, "have a same").found().valid());
    assertEquals(0, judge(history, "have a same").loss().records());
    assertEquals(ContentFault.HOLE, judge(history, "have a other", "have b 3").found().fault());
  }

  @Test
  void shouldJudgeTheOrderOfKeysOnlyIfItWasPromised() {
    OperationHistory history =
        run(Map.of(), "begin 1 put a 1", "ack 1", "begin 2 put b 2", "ack 2");
    CheckedContent gap = content("have b 2");
    assertEquals(1, history.judge(gap, START_NS + 9, POWER).loss().records());
    assertEquals(ContentFault.HOLE, history.judge(gap, START_NS + 9, ORDER).found().fault());
    CheckedContent prefix = content("have a 1");
    assertTrue(history.judge(prefix, START_NS + 9, ORDER).found().valid());
  }

  @ParameterizedTest
  @CsvSource({
    "have k a, check did not print 'end COUNT': disk full",
    "end 2, check printed 'end 2' after 0 keys",
    "oops, 'check printed ''oops'', which is neither ''have KEY VALUE'' nor ''end COUNT'''"
  })
  void shouldReportAnAbortedRecoveryAsAFailureAndNotALoss(String line, String why) {
    OperationHistory history = run(Map.of(), "begin 1 put k a", "ack 1");
    CheckedContent broken =
        CheckedContent.of(new DriverCallResult(false, 0, List.of(line), "disk full", 1), true);
    StateVerdict judged = history.judge(broken, START_NS + 9, POWER);
    assertEquals(ContentFault.REFUSED, judged.found().fault());
    assertEquals("recovery failed: " + why, judged.found().detail());
    assertEquals(0, judged.loss().records());
  }

  @Test
  void shouldBlameTheDriverForAStrayLineUnlessSomethingIsLost() {
    OperationHistory history = run(Map.of(), "begin 1 put k a", "ack 1");
    CheckedContent intact = printed("[warning] no statistics", "have k a", "end 1");
    assertThrows(UsageException.class, () -> history.judge(intact, START_NS + 9, POWER));
    CheckedContent swallowed = printed("recovering...have k a", "end 1");
    assertThrows(UsageException.class, () -> history.judge(swallowed, START_NS + 9, POWER));
    CheckedContent empty = printed("[warning] no statistics", "end 0");
    assertEquals(1, history.judge(empty, START_NS + 9, POWER).loss().records());
    CheckedContent emptied = printed("have k ", "end 1");
    assertEquals(ContentFault.REFUSED, history.judge(emptied, START_NS + 9, POWER).found().fault());
  }

  private static CheckedContent printed(String... lines) {
    return CheckedContent.of(new DriverCallResult(false, 0, List.of(lines), "", 1), true);
  }

  @ParameterizedTest
  @CsvSource({
    "hello, printed an invalid line",
    "begin 2, printed an invalid line",
    "begin 2 put k, printed an invalid line",
    "begin 2 putt k v, printed an invalid line",
    "ack, printed an invalid line",
    "ack 7, without reporting its start",
    "begin 1 put other v, twice",
    "begin 2 put k v, use one writer per key at a time"
  })
  void shouldNameALineThatBreaksTheProtocol(String line, String why) {
    OperationHistory history = run(Map.of(), "begin 1 put k a");
    UsageException refused = assertThrows(UsageException.class, () -> history.add(line, START_NS));
    assertTrue(refused.getMessage().contains(why), refused.getMessage());
  }
}
