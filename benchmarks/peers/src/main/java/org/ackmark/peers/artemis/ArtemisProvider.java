package org.ackmark.peers.artemis;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.peers.JarVersion;
import org.ackmark.peers.WeakerSetting;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.spi.ForeignLog;
import org.ackmark.wal.spi.LogProvider;
import org.apache.activemq.artemis.core.journal.Journal;

/**
 * The journal of Apache Artemis as type {@code ASYNCIO}, which its manual calls the fastest
 * ("Persistence", section "Linux Asynchronous IO"), with {@code journal-datasync}. Named {@code
 * artemis-nio}, and of that type, where its native library can't be loaded: it needs libaio.
 *
 * <p>{@code journal-min-files} covers what a run writes, as the manual advises, so that no file is
 * made meanwhile. {@code journal-buffer-timeout} is 0.1 ms: with the default of 0.5 ms a lone
 * writer would wait for the timer, not for the disk. Of 0.025, 0.1 and 0.25 ms it was the fastest
 * with one writer, and as fast as the others with many.
 */
public final class ArtemisProvider implements LogProvider {
  @Override
  public String name() {
    return NativeLibrary.LOADED ? "artemis" : "artemis-nio";
  }

  @Override
  public Optional<String> version() {
    return JarVersion.of(Journal.class).map(release -> "journal " + release);
  }

  @Override
  public Guarantee guarantee() {
    return Guarantee.POWER_LOSS;
  }

  @Override
  public ForeignLog open(Path directory) throws IOException {
    return ArtemisLog.open(directory.toFile(), /* synced= */ true);
  }

  /** Without {@code journal-datasync}. */
  @Override
  public List<LogProvider> otherSettings() {
    return List.of(
        new WeakerSetting(
            this,
            "unsynced",
            directory -> ArtemisLog.open(directory.toFile(), /* synced= */ false)));
  }
}
