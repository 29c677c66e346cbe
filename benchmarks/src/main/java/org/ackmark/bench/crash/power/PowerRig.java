package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Path;
import org.ackmark.bench.machine.device.FileSystemLike;

/**
 * A file system to test, the recorder for its device, and the devices on which its crash states are
 * recovered. For one thread.
 *
 * @param folder folder for all mounts
 */
record PowerRig(Recorder recorder, TestedFileSystem ground, RecoveryLanes lanes, Path folder)
    implements AutoCloseable {
  static PowerRig open(FileSystemLike likeness, Path folder) throws IOException {
    Recorder recorder = new Recorder(folder);
    try {
      TestedFileSystem ground = TestedFileSystem.make(likeness, folder.resolve("empty"));
      return new PowerRig(recorder, ground, new RecoveryLanes(ground, folder), folder);
    } catch (IOException e) {
      recorder.close();
      throw e;
    }
  }

  @Override
  public void close() throws IOException {
    try (recorder) {
      lanes.close();
    }
  }
}
