package org.ackmark.bench.trace;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.machine.KernelFiles;

/** Lets tests of other packages see the instances in tracefs, which may have no mount point. */
public final class TraceInstances {
  private TraceInstances() {}

  public static List<Path> of(long pid) throws IOException {
    Path instances = Tracefs.find().instances();
    return KernelFiles.names(instances).stream()
        .filter(name -> name.matches("ackmark-\\d+-" + pid + "-.*"))
        .map(instances::resolve)
        .toList();
  }
}
