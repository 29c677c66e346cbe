package org.ackmark.bench.crash.cause;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ackmark.results.judge.crash.Cause;
import org.ackmark.results.judge.crash.Diagnosis;
import org.ackmark.results.judge.crash.Timeline;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CauseAnalysisTest {
  private static final Map<String, Integer> EMPTY = Map.of("wal", 0, "other", 0);

  @TempDir private Path folder;

  private static List<String> proved(Diagnosis diagnosis) {
    return diagnosis.proved().stream().map(Cause::sentence).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          write wal 9, ack 1, cut | `ack 1` came before any sync of `wal`
          write wal 9, fsync other, ack 1, cut | `ack 1` came before any sync of `wal`; the `fsync` was called on `other`
          write wal 9, sync_file_range wal, ack 1, cut | `ack 1` came before any sync of `wal`; `sync_file_range` does not make data durable
          write wal 9, eio wal, ack 1, cut | `ack 1` came although the `fsync` of `wal` had failed
          fsync wal, write wal 9, ack 1, cut | `ack 1` came before the last `write` of `wal` was synced: the `fsync` came before that write
          ack 1, cut, write wal 9, fsync wal | `ack 1` came before `wal` was written
          fsync wal, ack 1, cut | `ack 1` came before `wal` was written; its `fsync` ran while the data was still buffered in the program
          """)
  void shouldNameTheSyncThatAnAcknowledgementLacked(String steps, String cause) throws Exception {
    Diagnosis found = new Story(folder, EMPTY).does("begin 1, " + steps).explain("1", EMPTY);

    assertEquals(List.of(cause), proved(found));
    assertEquals("wal", found.proved().getFirst().file());
  }

  @Test
  void shouldNotBlameAnUnsyncedWriteThatTheStateHas() throws Exception {
    Diagnosis found =
        new Story(folder, EMPTY)
            .does("begin 1, write wal 9, ack 1, cut")
            .explain("", Map.of("wal", 9, "other", 0));

    assertEquals(List.of(), found.causes());
    assertNotNull(found.unexplained());
  }

  @Test
  void shouldNotBlameAFileThatPassingStatesLackToo() throws Exception {
    String first = "begin 1, write other 5, write wal 9, fsync wal, ack 1";
    String second = "begin 2, write other 5, write wal 9, ack 2, cut";
    Map<String, Integer> left = Map.of("wal", 9, "other", 0);

    Story compared = new Story(folder, EMPTY).does(first).passesWith(left).does(second);
    Story alone = new Story(folder, EMPTY).does(first).does(second);

    assertEquals(
        List.of("`ack 2` came before any sync of `wal`"), proved(compared.explain("2", left)));
    Diagnosis undecided = alone.explain("2", left);
    assertEquals(List.of(), undecided.proved());
    assertEquals(2, undecided.suspected().size());
  }

  @ParameterizedTest
  @ValueSource(strings = {"wal", "other"})
  void shouldProveOnlyTheFileWhoseRepairMendsTheState(String needed) throws Exception {
    Diagnosis found =
        new Story(folder, Map.of("wal", 7, "other", 7))
            .needing(needed)
            .does("begin 1, truncate wal, write wal 9, truncate other, write other 9, cut")
            .explain("", EMPTY);

    assertEquals(List.of(needed), found.proved().stream().map(Cause::file).toList());
  }

  @ParameterizedTest
  @CsvSource({
    "old, `old` was removed before `new` was synced",
    "new, the end of the command came before any sync of `new`"
  })
  void shouldBlameARemovalOnlyIfTheCheckAcceptsTheOldFile(String needed, String cause)
      throws Exception {
    Diagnosis found =
        new Story(folder, Map.of("old", 7))
            .needing(needed)
            .does("begin run, create new, write new 9, unlink old, ack run, cut")
            .explain("run", Map.of("new", 0));

    assertEquals(List.of(cause), proved(found));
  }

  @ParameterizedTest
  @CsvSource({"'fsync wal, ', 9, 0", "'', 0, 1"})
  void shouldNotTakeTheLostWriteOfAnotherOperationForProof(String sync, int left, int causes)
      throws Exception {
    Diagnosis found =
        new Story(folder, EMPTY)
            .does(
                "begin 1, write wal 9, "
                    + sync
                    + "begin 2, write wal 9, ack 1, cut, fsync wal, ack 2")
            .endingWith("wal", 18)
            .explain("1", Map.of("wal", left, "other", 0));

    assertEquals(causes, found.proved().size(), found::toString);
  }

  @ParameterizedTest
  @CsvSource({"wal, 0", "other, 1"})
  void shouldNotProveASurvivedMistakeWithoutARepair(String needed, int causes) throws Exception {
    Diagnosis found =
        new Story(folder, EMPTY)
            .does("begin 1, write other 5, write wal 9, fsync wal, ack 1")
            .passesWith(Map.of("wal", 9, "other", 0))
            .does("begin 2, write other 5, write wal 9, fsync wal, ack 2, cut")
            .endingWith(needed, 27)
            .explain("2", Map.of("wal", 18, "other", 0));

    assertEquals(causes, found.proved().size(), found::toString);
  }

  private Story replacing(String steps) throws IOException {
    return new Story(folder, Map.of("dir/config", 7)).does("begin 1, " + steps);
  }

  @Test
  void shouldProveARenameBeforeTheSyncOnlyIfTheContentIsMissing() throws Exception {
    String steps =
        "create dir/tmp, write dir/tmp 9, rename dir/tmp dir/config, fsync dir, ack 1, cut";
    String sentence = "`dir/tmp` was renamed to `dir/config` before it was synced";

    assertEquals(
        List.of(new Cause("dir/tmp", "write", sentence, true)),
        replacing(steps).explain("", Map.of("dir/config", 0)).causes());
    assertEquals(
        List.of(new Cause("dir/tmp", "write", sentence, false)),
        replacing(steps).explain("", Map.of("dir/config", 9)).causes());
  }

  @Test
  void shouldNameTheFolderThatWasNotSyncedAfterARename() throws Exception {
    Diagnosis found =
        replacing(
                "create dir/tmp, write dir/tmp 9, fsync dir/tmp, rename dir/tmp dir/config, fsync"
                    + " ., ack 1, cut")
            .explain("1", Map.of("dir/config", 7, "dir/tmp", 9));

    String sentence =
        "the directory `dir` was not synced after the rename of `dir/tmp` to `dir/config`; only the"
            + " test directory was synced";
    assertEquals(List.of(new Cause("dir/config", "rename", sentence, true)), found.causes());
  }

  @Test
  void shouldBlameTheFolderIfTheOldFileOutlastedManyReplacements() throws Exception {
    Story story = new Story(folder, Map.of("dir/config", 7));
    for (int i = 1; i <= 30; i++) {
      story.does(
          "begin %s, create dir/tmp, write dir/tmp 9, fsync dir/tmp, rename dir/tmp dir/config, ack %s"
              .formatted(i, i));
    }

    Cause first = story.does("cut").explainUnchanged("1").proved().getFirst();

    assertTrue(first.sentence().startsWith("the directory `dir` was not synced"), first::toString);
    assertEquals(
        List.of(),
        story.explainUnchanged("1").timeline().events().stream()
            .filter(event -> event.label().startsWith("rename") && !event.lost())
            .toList());
  }

  @Test
  void shouldNotTakeARewriteAfterALateReadForAMissingSync() throws Exception {
    String rewrite = "truncate dir/config, write dir/config 9";
    Diagnosis found =
        replacing(rewrite + ", fsync dir/config, ack 1, begin 2, " + rewrite + ", cut")
            .explain("1", Map.of("dir/config", 0));

    assertEquals(1, found.proved().size());
    assertTrue(proved(found).getFirst().startsWith("`dir/config` was truncated"), found::toString);
  }

  @Test
  void shouldNameAnOldCopyThatWasRemovedTooEarly() throws Exception {
    Diagnosis found =
        replacing("create dir/new, write dir/new 9, unlink dir/config, fsync dir, cut")
            .explain("", Map.of("dir/new", 0));

    assertEquals(List.of("`dir/config` was removed before `dir/new` was synced"), proved(found));
  }

  @Test
  void shouldNameACommitMarkThatOvertookItsData() throws Exception {
    Diagnosis found =
        new Story(folder, EMPTY)
            .does("begin 1, write wal 9, write other 1, cut")
            .explain("", Map.of("wal", 0, "other", 1));

    assertEquals(
        List.of(
            "no sync came between the `write` of 9 bytes at offset 0 of `wal` and the `write` of 1"
                + " byte at offset 0 of `other`, and only the second reached the disk"),
        proved(found));
  }

  @Test
  void shouldCallAWriteTornInsteadOfUnsyncedBeforeItsAcknowledgement() throws Exception {
    Diagnosis found =
        new Story(folder, EMPTY)
            .does("begin 1, write wal 9000, cut, fsync wal, ack 1")
            .explain("", Map.of("wal", 4096, "other", 0));

    assertTrue(proved(found).getFirst().contains("of `wal` was torn"), found::toString);
  }

  @ParameterizedTest
  @CsvSource({"'', 1", "'io_setup, ', 0", "'io_uring_setup, ', 1"})
  void shouldNotTakeABackgroundWriteForProofIfTheOperationsOwnMayBeUnseen(String setup, int causes)
      throws Exception {
    Diagnosis found =
        new Story(folder, EMPTY)
            .does(setup + "begin 1, begin 2, write other 9, ack 1, cut, ack 2")
            .explain("1", EMPTY);

    assertEquals(causes, found.proved().size(), found::toString);
    assertEquals(causes == 0, String.valueOf(found.unexplained()).contains("io_setup"));
  }

  @Test
  void shouldProveNothingFromATraceWithGaps() throws Exception {
    Diagnosis found =
        new Story(folder, EMPTY)
            .does("begin 1, write wal 9, ack 1, cut")
            .withGaps("3 events were lost")
            .explain("1", EMPTY);

    assertEquals(List.of(), found.proved());
    assertEquals(1, found.suspected().size());
    assertEquals("3 events were lost", found.unexplained());
  }

  @Test
  void shouldKeepTheBlamedCallOfALongRunOnTheTimeLine() throws Exception {
    Story story = new Story(folder, EMPTY);
    for (int i = 1; i <= 100; i++) {
      story.does("begin %s, write wal 9, ack %s".formatted(i, i));
    }

    List<Timeline.Event> events = story.does("cut").explain("1", EMPTY).timeline().events();

    assertEquals(60, events.size());
    assertEquals(
        List.of("write true", "ack 1 true"),
        events.stream().limit(2).map(event -> event.label() + " " + event.lost()).toList());
    assertEquals(Timeline.Kind.CUT, events.getLast().kind());
  }
}
