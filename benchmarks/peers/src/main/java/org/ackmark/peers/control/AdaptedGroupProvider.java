package org.ackmark.peers.control;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.peers.AlternativeConfiguration;
import org.ackmark.peers.Preallocation;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.spi.ForeignLog;
import org.ackmark.wal.spi.GroupedLog;
import org.ackmark.wal.spi.LogProvider;

/**
 * Provides Ackmark's {@code group} log variant through the third-party log interface, to measure
 * that interface's overhead. The log should be as fast through the interface as without it. It uses
 * the same segment size as the benchmark profile named {@code peers}.
 */
public final class AdaptedGroupProvider implements LogProvider {
  private static final long SEGMENT_BYTES = 16 << 20;

  @Override
  public String name() {
    return "group-adapted";
  }

  @Override
  public Guarantee guarantee() {
    return Guarantee.POWER_LOSS;
  }

  @Override
  public boolean isControl() {
    return true;
  }

  @Override
  public Optional<String> settings() {
    return Optional.of("segmentBytes=16MiB");
  }

  @Override
  public Optional<String> adapterWork() {
    return Optional.of("recycles segments in benchmarks");
  }

  @Override
  public ForeignLog open(Path directory) throws IOException {
    return adapted(directory);
  }

  /**
   * Adds a configuration that uses the group commit adapter of RocksDB, LMDB, H2 and Chronicle
   * Queue.
   */
  @Override
  public List<LogProvider> otherSettings() {
    return List.of(
        AlternativeConfiguration.durable(
            this,
            "regrouped",
            settings().orElseThrow() + ", commits grouped by the adapter",
            directory -> {
              AdaptedGroup log = adapted(directory);
              return new GroupedLog(new StoredGroup(log, log.appendedToken()));
            }));
  }

  private static AdaptedGroup adapted(Path directory) throws IOException {
    Wal log = Wal.open(directory, WalOptions.of(Variant.GROUP).withSegmentBytes(SEGMENT_BYTES));
    return new AdaptedGroup(log, /* recycles= */ Preallocation.bytes() > 0);
  }
}
