package org.ackmark.peers.artemis;

import java.io.File;
import org.apache.activemq.artemis.ArtemisConstants;
import org.apache.activemq.artemis.core.io.SequentialFileFactory;
import org.apache.activemq.artemis.core.io.aio.AIOSequentialFileFactory;
import org.apache.activemq.artemis.core.io.nio.NIOSequentialFileFactory;

/**
 * The Artemis journal settings that vary between the benchmarked configurations.
 *
 * @param asyncIo whether {@code journal-type} is {@code ASYNCIO}, or else {@code NIO}
 * @param bufferTimeoutNs {@code journal-buffer-timeout}
 * @param synced {@code journal-datasync}
 */
record JournalSettings(boolean asyncIo, int bufferTimeoutNs, boolean synced) {
  private static final int BUFFER_BYTES = ArtemisConstants.DEFAULT_JOURNAL_BUFFER_SIZE_AIO;
  private static final int MAX_IO = 500; // the default of journal-max-io

  SequentialFileFactory files(File directory) {
    SequentialFileFactory files =
        asyncIo
            ? new AIOSequentialFileFactory(directory, BUFFER_BYTES, bufferTimeoutNs, MAX_IO, false)
            : new NIOSequentialFileFactory(
                directory, true, BUFFER_BYTES, bufferTimeoutNs, 1, false);
    return files.setDatasync(synced);
  }

  String text() {
    return (asyncIo ? "" : "journal-type=NIO, ")
        + (synced ? "" : "journal-datasync=false, ")
        + "journal-buffer-timeout=%s, journal-compact-min-files=0".formatted(bufferTimeoutNs)
        + "; in benchmarks journal-file-size=64M, journal-min-files for the whole run";
  }
}
