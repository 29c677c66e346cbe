package org.ackmark.bench.replicas.etcd;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.process.Tool;

/** The etcd server executable installed on this machine. Immutable. */
public record EtcdProgram(Path path) {
  /** The error message for a missing etcd executable. */
  public static final String MISSING =
      "etcd is not on the PATH; install it, for example with apt install etcd-server";

  /**
   * The only setting that is not etcd's default. Its manual suggests no more than this, and the
   * default of 2 GiB would end a long observation, because every put is kept as a revision.
   */
  public static final String QUOTA = "--quota-backend-bytes=" + (8L << 30);

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String VERSION = "etcd Version:";

  /** Returns the first program of that name on the {@code PATH}; empty if there is none. */
  public static Optional<EtcdProgram> installed() {
    return in(System.getenv().getOrDefault("PATH", ""));
  }

  /** Returns the first program of that name in directories that are separated by colons. */
  static Optional<EtcdProgram> in(String folders) {
    return Tool.installed("etcd", folders).map(EtcdProgram::new);
  }

  /** Returns its version, such as {@code 3.4.23}. Blocks while the program runs. */
  public String version() throws IOException {
    String said = Tool.of(List.of(path.toString(), "--version"), TIMEOUT).runAsIo();
    return said.lines()
        .filter(line -> line.startsWith(VERSION))
        .map(line -> line.substring(VERSION.length()).strip())
        .findFirst()
        .orElseThrow(() -> new IOException(path + " did not report a version: " + said.strip()));
  }
}
