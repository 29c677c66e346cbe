package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Path;
import org.ackmark.bench.machine.device.FileSystemLike;
import org.ackmark.bench.trace.CallTracer;

/**
 * The resources of a power loss test: the file system, the block I/O recorder, the system call
 * tracer, and the devices used for recovery. Not thread-safe.
 *
 * @param folder directory for all mounts
 */
record PowerHarness(
    Recorder recorder,
    CallTracer tracer,
    TestedFileSystem testedFs,
    RecoveryLanes lanes,
    Path folder)
    implements AutoCloseable {
  static PowerHarness open(FileSystemLike spec, Path folder) throws IOException {
    Recorder recorder = new Recorder(folder);
    try {
      TestedFileSystem testedFs = TestedFileSystem.make(spec, folder.resolve("empty"));
      return new PowerHarness(
          recorder, new CallTracer(), testedFs, new RecoveryLanes(testedFs, folder), folder);
    } catch (IOException e) {
      recorder.close();
      throw e;
    }
  }

  /** Returns a view that records runs with other mount options. It must not be closed. */
  PowerHarness mountingWith(String options) {
    return new PowerHarness(recorder, tracer, testedFs.mounted(options), lanes, folder);
  }

  @Override
  public void close() throws IOException {
    try (recorder;
        tracer) {
      lanes.close();
    }
  }
}
