package org.ackmark.peers.bookkeeper;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.peers.JarVersion;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.spi.ForeignLog;
import org.ackmark.wal.spi.LogProvider;
import org.apache.bookkeeper.bookie.Journal;

/**
 * Provides the Apache BookKeeper journal, without a storage server (bookie), as a log to benchmark.
 * {@code journalSyncData} is on (the default). {@code journalFlushWhenQueueEmpty} is also on,
 * because a single record would otherwise wait for the group commit timeout {@code
 * journalMaxGroupWaitMSec}, which is 2 ms by default (see {@code conf/bk_server.conf}). The journal
 * extends its files by 16 MiB at a time and can't prefill them.
 *
 * <p>The journal can't detect torn entries. In a full BookKeeper deployment, the client detects
 * them with the digest that it adds to each entry.
 */
public final class BookKeeperProvider implements LogProvider {
  @Override
  public String name() {
    return "bookkeeper";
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
    return Optional.of("journalFlushWhenQueueEmpty=true");
  }

  @Override
  public Optional<String> adapterWork() {
    return Optional.of("numbers and copies each record, without the digest of a client");
  }

  @Override
  public ForeignLog open(Path directory) throws IOException {
    return BookKeeperLog.open(directory.toFile());
  }
}
