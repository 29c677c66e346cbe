package org.ackmark.peers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.spi.ForeignLog;
import org.ackmark.wal.spi.LogProvider;

/**
 * A setting in which a log acknowledges records that a loss of power may take.
 *
 * @param durable the same log in its durable setting
 * @param suffix what its name has more than that one's
 */
public record WeakerSetting(LogProvider durable, String suffix, Opening opening)
    implements LogProvider {
  @FunctionalInterface
  public interface Opening {
    ForeignLog open(Path directory) throws IOException;
  }

  @Override
  public String name() {
    return durable.name() + "-" + suffix;
  }

  @Override
  public Guarantee guarantee() {
    return Guarantee.PROCESS_CRASH;
  }

  @Override
  public Optional<String> version() {
    return durable.version();
  }

  @Override
  public ForeignLog open(Path directory) throws IOException {
    return opening.open(directory);
  }
}
