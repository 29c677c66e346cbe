package org.ackmark.bench.replicas;

import java.io.IOException;
import java.nio.file.Path;
import org.ackmark.wal.io.Disk;

/** A factory for the {@link Disk} through which a log accesses its directory. */
@FunctionalInterface
public interface Disks {

  Disk in(Path folder) throws IOException;
}
