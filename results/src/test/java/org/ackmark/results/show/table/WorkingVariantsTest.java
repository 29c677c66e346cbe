package org.ackmark.results.show.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ObservationBuilder;
import org.ackmark.results.model.Samples;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;

class WorkingVariantsTest {
  private static final Observation SYNC = works("sync", Guarantee.POWER_LOSS, 900);
  private static final Observation GROUP = works("group", Guarantee.POWER_LOSS, 70_000);
  private static final Observation MEMORY = works("memory", Guarantee.NOTHING, 9_000_000);

  @Test
  void shouldShowNoValuesAndNoRanking() {
    String text =
        """
        Every variant works here, 3 of 3. An acknowledged write survives:
          power loss     group, sync
          nothing        memory

        Each variant ran too briefly to measure; for results, use ackmark run.
        """;
    assertEquals(text, render(MEMORY, SYNC, GROUP));
  }

  @Test
  void shouldNotSayThatAllWorkWhereOneFailedOrCouldNotRun() {
    Observation failed = observation("mmap", Guarantee.PROCESS_CRASH).failed("no space left");
    Observation skipped = observation("direct", Guarantee.POWER_LOSS).skipped("O_DIRECT refused");
    String text =
        """
        1 of 3 variants work here. An acknowledged write survives:
          power loss     sync

        ! mmap (process crash; writers 1) failed: no space left
        - direct (power loss; writers 1) skipped: O_DIRECT refused

        Each variant ran too briefly to measure; for results, use ackmark run.
        """;
    assertEquals(text, render(SYNC, failed, skipped));
  }

  @Test
  void shouldNotCallAVariantWorkingThatFailedWithOneThreadKind() {
    Observation failed =
        Samples.observation(Samples.point("sync", Guarantee.POWER_LOSS, 64), 0).failed("no space");
    assertFalse(render(SYNC, failed, GROUP).contains("power loss     group, sync"));
  }

  private static String render(Observation... observations) {
    return WorkingVariants.document(List.of(observations)).render(TableStyle.plain());
  }

  private static Observation works(String variant, Guarantee guarantee, long perSecond) {
    return Samples.ok(Samples.point(variant, guarantee, 1), 0, perSecond, 100);
  }

  private static ObservationBuilder observation(String variant, Guarantee guarantee) {
    return Samples.observation(Samples.point(variant, guarantee, 1), 0);
  }
}
