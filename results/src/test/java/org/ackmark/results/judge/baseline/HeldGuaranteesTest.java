package org.ackmark.results.judge.baseline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.ackmark.results.judge.compare.Runs;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.crash.LossBound;
import org.ackmark.results.judge.gate.DeclaredGuarantees;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.SchemaVersion;
import org.ackmark.results.store.StoredRun;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeldGuaranteesTest {
  private static final long MS = 1_000_000;
  private static final LossBound USUAL = LossBound.ofTime(600 * MS);
  private static final LossBound LONGER = LossBound.ofTime(6_000 * MS);

  @TempDir private Path folder;
  private final Night night = new Night();
  private SchemaVersion schema = SchemaVersion.CURRENT;
  private String profile = "gate";
  private BaselineStore store;

  @BeforeEach
  void open() {
    store = new BaselineStore(folder.resolve("baselines"));
    night.guarantee = Guarantee.PROCESS_CRASH;
  }

  @Test
  void shouldFailALongerOrRemovedWindowButNoShorterOne() {
    store.promote(own(USUAL), "main");
    assertEquals(
        Optional.of("log0: its guarantee was lowered from a loss window of 600 ms to one of 6 s"),
        judged(own(LONGER)).lowered());
    assertTrue(isLowered(own(LossBound.ANYTHING)));
    assertFalse(isLowered(own(USUAL)));
    assertFalse(isLowered(own(LossBound.ofTime(MS))));
    night.guarantee = Guarantee.POWER_LOSS;
    assertFalse(isLowered(own(LossBound.ANYTHING)));
  }

  @Test
  void shouldKeepAGuaranteeUntilTheWeakerOneIsAccepted() {
    night.guarantee = Guarantee.POWER_LOSS;
    store.promote(run(Map.of()), "main");
    night.guarantee = Guarantee.PROCESS_CRASH;
    StoredRun weaker = own(USUAL);
    store.promote(weaker, "main");
    assertEquals(
        Optional.of("log0: its guarantee was lowered from 'power loss' to 'process crash'"),
        judged(weaker).lowered());
    Night.acceptFailed(store, weaker);
    assertFalse(isLowered(weaker));

    store.promote(own(LONGER), "main");
    StoredRun again = own(LONGER);
    assertTrue(isLowered(again));
    Night.acceptFailed(store, again);
    assertFalse(isLowered(own(LONGER)));
  }

  @Test
  void shouldFailABuiltInLogThatMayLoseMoreTimeOrBytes() {
    store.promote(builtIn(20 * MS, 1024), "main");
    assertTrue(isLowered(builtIn(21 * MS, 1024)));
    assertTrue(isLowered(builtIn(10 * MS, 2048)));
    assertTrue(isLowered(run(Map.of(CrashedLog.POLICY, "NEVER"))));
    assertFalse(isLowered(builtIn(20 * MS, 1024)));
  }

  @Test
  void shouldNotHoldOneProfileToTheSettingsOfAnother() {
    profile = "relaxed";
    store.promote(builtIn(900 * MS, 1024), "main");
    profile = "strict";
    store.promote(builtIn(20 * MS, 1024), "main");
    profile = "relaxed";
    assertFalse(isLowered(builtIn(900 * MS, 1024)));
  }

  @Test
  void shouldNeitherFailNorVouchForAWindowThatWasNotStored() {
    store.promote(run(Map.of(CrashedLog.CODE_VERSION, "a")), "main");
    StoredRun first = own(USUAL);
    assertFalse(isLowered(first));
    assertTrue(judged(first).uncompared().isPresent());
    store.promote(first, "main");
    assertEquals(Optional.empty(), judged(own(USUAL)).uncompared());
  }

  @Test
  void shouldNotFailWhatAnEarlierVersionLetAPromotionChange() {
    schema = new SchemaVersion(1, 10);
    store.promote(builtIn(20 * MS, 1024), "main");
    store.promote(builtIn(900 * MS, 1024), "main");
    assertFalse(isLowered(builtIn(900 * MS, 1024)));
    assertTrue(isLowered(builtIn(901 * MS, 1024)));
  }

  private boolean isLowered(StoredRun run) {
    return judged(run).lowered().isPresent();
  }

  private DeclaredGuarantees judged(StoredRun run) {
    return HeldGuarantees.of(run, store, "main");
  }

  private StoredRun own(LossBound window) {
    return run(Map.of(CrashedLog.CODE_VERSION, "b", CrashedLog.LOSS_WINDOW, window.knob()));
  }

  private StoredRun builtIn(long lagNs, long lagBytes) {
    return run(Map.of(CrashedLog.POLICY, "INTERVAL", "lagNs", lagNs, "lagBytes", lagBytes));
  }

  private StoredRun run(Map<String, Object> knobs) {
    night.observation = (log, rate) -> Runs.ok(log, null, 0, rate).withKnobs(Parameters.of(knobs));
    StoredRun run = night.next(1);
    return Night.written(
        new StoredRun(
            run.path(),
            run.run().withSchemaVersion(schema).withProfileName(profile),
            run.environment(),
            run.observations(),
            false),
        folder.resolve("run-" + night.day));
  }
}
