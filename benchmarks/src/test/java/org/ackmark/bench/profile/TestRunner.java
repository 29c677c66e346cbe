package org.ackmark.bench.profile;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** A CI runner in one folder, which also holds its home. */
record TestRunner(Path folder, Map<String, String> settings) {
  /** Installs a stand-in for a program. */
  void program(String name, String script) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    assertTrue(Files.writeString(file, "#!/bin/sh\n" + script).toFile().setExecutable(true));
  }

  /** Starts a script without the variables of the CI that runs this test. */
  private Process start(String script) throws IOException {
    ProcessBuilder job = new ProcessBuilder("sh", "-ec", script, "job");
    job.environment().clear();
    job.environment().put("PATH", folder + ":" + System.getenv("PATH"));
    job.environment().put("HOME", folder + "/home");
    job.environment().put("GIT_CEILING_DIRECTORIES", folder.getParent().toString());
    job.environment().putAll(settings);
    return job.redirectErrorStream(true).directory(folder.toFile()).start();
  }

  boolean succeeds(String script) throws IOException, InterruptedException {
    return start(script).waitFor() == 0;
  }
}
