package org.ackmark.bench.machine.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.results.judge.watch.FileFamily.Blocks;
import org.ackmark.wal.io.PosixDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PacedCommitsTest {
  private static final long TIME_NS = 200_000_000;

  @TempDir private Path folder;

  private static PacedCommits commits(int maxGroup, double perSecond) {
    WriteStream groups =
        new WriteStream(
            ProbeMethod.APPEND_FDATASYNC.fileMethod(),
            Blocks.GROWING,
            true,
            1,
            100L * maxGroup,
            100L * maxGroup,
            1,
            1,
            WriteStream.Variation.NONE);
    return new PacedCommits(groups, maxGroup, 1, perSecond);
  }

  @Test
  void shouldFillItsGroupsAndStillEndAtAnImpossibleRate() throws Exception {
    PacedCommits.Result result = commits(8, 1e8).run(new PosixDisk(folder), TIME_NS);
    assertFalse(result.keptUp());
    assertTrue(result.commitsPerGroup() > 1 && result.commitsPerGroup() <= 8, result::toString);
    assertEquals(List.of(), new PosixDisk(folder).list());
  }

  @Test
  void shouldKeepUpWithOneCommit() throws Exception {
    assertTrue(commits(8, 1e-6).run(new PosixDisk(folder), TIME_NS).keptUp());
  }

  @Test
  void shouldNotSwallowAFailedSync() {
    assertThrows(
        IOException.class,
        () -> commits(1, 1e8).run(FailingDisk.afterSyncs(folder, 3), 300 * TIME_NS));
  }
}
