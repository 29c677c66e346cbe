package org.ackmark.peers.artemis;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.peers.AlternativeConfiguration;
import org.ackmark.peers.JarVersion;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.spi.ForeignLog;
import org.ackmark.wal.spi.LogProvider;
import org.apache.activemq.artemis.core.journal.Journal;

/**
 * Provides the Apache Artemis journal as a log to benchmark. Uses {@code journal-datasync} and
 * journal type {@code ASYNCIO}, the fastest type according to the manual ("Persistence", section
 * "Linux Asynchronous IO"). If the native library, which needs libaio, can't be loaded, the
 * provider falls back to type {@code NIO} and is named {@code artemis-nio}.
 *
 * <p>{@code journal-min-files} is large enough for a whole benchmark run, as the manual advises, so
 * that no file is created during the run. The provider also overrides {@code
 * journal-buffer-timeout}, the time for which the journal collects records before it writes them. A
 * longer timeout puts more records into each write, but with the default of 0.5 ms a single writer
 * would be limited by the timer instead of the disk.
 */
public final class ArtemisProvider implements LogProvider {
  private static final int TIMEOUT_NS = 1_000;

  private static JournalSettings durable(int timeoutNs) {
    return new JournalSettings(NativeLibrary.LOADED, timeoutNs, /* synced= */ true);
  }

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
  public Optional<String> settings() {
    return Optional.of(durable(TIMEOUT_NS).text());
  }

  @Override
  public Optional<String> adapterWork() {
    return Optional.of("numbers and copies each record");
  }

  @Override
  public ForeignLog open(Path directory) throws IOException {
    return ArtemisLog.open(directory.toFile(), durable(TIMEOUT_NS));
  }

  @Override
  public List<LogProvider> tunings() {
    return List.of(tuning("100us", durable(100_000)), tuning("250us", durable(250_000)));
  }

  private LogProvider tuning(String suffix, JournalSettings settings) {
    return AlternativeConfiguration.durable(
        this, suffix, settings.text(), directory -> ArtemisLog.open(directory.toFile(), settings));
  }

  @Override
  public List<LogProvider> otherSettings() {
    JournalSettings unsynced =
        new JournalSettings(NativeLibrary.LOADED, TIMEOUT_NS, /* synced= */ false);
    return List.of(
        AlternativeConfiguration.weaker(
            this,
            "unsynced",
            unsynced.text(),
            directory -> ArtemisLog.open(directory.toFile(), unsynced)));
  }
}
