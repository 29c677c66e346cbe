package org.ackmark.peers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.spi.ForeignLog;
import org.ackmark.wal.spi.LogProvider;

/**
 * An alternative configuration of a third-party log, offered under its own name.
 *
 * @param base the provider of the log's main configuration
 * @param suffix appended to the base name to form this configuration's name
 * @param allSettings all settings that differ from the log's defaults; empty if no setting differs
 */
public record AlternativeConfiguration(
    LogProvider base, String suffix, Guarantee guarantee, String allSettings, Opening opening)
    implements LogProvider {
  @FunctionalInterface
  public interface Opening {
    ForeignLog open(Path directory) throws IOException;
  }

  /** Returns a setting that is as durable as {@code base}. */
  public static LogProvider durable(
      LogProvider base, String suffix, String settings, Opening opening) {
    return new AlternativeConfiguration(base, suffix, base.guarantee(), settings, opening);
  }

  /** Returns a setting in which the log acknowledges records that a power loss may discard. */
  public static LogProvider weaker(
      LogProvider base, String suffix, String settings, Opening opening) {
    return new AlternativeConfiguration(base, suffix, Guarantee.PROCESS_CRASH, settings, opening);
  }

  @Override
  public String name() {
    return base.name() + "-" + suffix;
  }

  @Override
  public boolean isControl() {
    return base.isControl();
  }

  @Override
  public boolean allowsSeveralInstances() {
    return base.allowsSeveralInstances();
  }

  @Override
  public Optional<String> version() {
    return base.version();
  }

  @Override
  public Optional<String> settings() {
    return Optional.of(allSettings).filter(text -> !text.isEmpty());
  }

  @Override
  public Optional<String> adapterWork() {
    return base.adapterWork();
  }

  @Override
  public ForeignLog open(Path directory) throws IOException {
    return opening.open(directory);
  }
}
