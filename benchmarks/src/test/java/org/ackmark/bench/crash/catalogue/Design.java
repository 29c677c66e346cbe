package org.ackmark.bench.crash.catalogue;

import java.io.IOException;
import org.ackmark.wal.spi.ForeignLog;

/** The ways in which the logs of the catalogue are built. Each is sound with {@link Flaw#NONE}. */
enum Design {
  LEADER,
  QUEUE,
  MAPPED,
  PUT,
  DSYNC;

  ForeignLog open(SegmentFolder folder, Flaw flaw) throws IOException {
    return switch (this) {
      case LEADER -> new LeaderLog(folder, flaw);
      case QUEUE -> new QueueLog(folder, flaw);
      case MAPPED -> new MappedLog(folder, flaw);
      case PUT -> new PutLog(folder, flaw);
      case DSYNC -> new DsyncLog(folder, flaw);
    };
  }
}
