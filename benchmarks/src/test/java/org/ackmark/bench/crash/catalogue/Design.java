package org.ackmark.bench.crash.catalogue;

import java.io.IOException;
import java.util.Set;
import org.ackmark.wal.spi.ForeignLog;

/** The ways in which the logs of the catalogue are built. Each is sound with {@link Flaw#NONE}. */
enum Design {
  LEADER,
  QUEUE,
  MAPPED,
  PUT,
  DSYNC;

  ForeignLog open(SegmentFolder folder, Set<Flaw> flaws) throws IOException {
    return switch (this) {
      case LEADER -> new LeaderLog(folder, flaws);
      case QUEUE -> new QueueLog(folder, flaws);
      case MAPPED -> new MappedLog(folder, flaws);
      case PUT -> new PutLog(folder, flaws);
      case DSYNC -> new DsyncLog(folder, flaws);
    };
  }
}
