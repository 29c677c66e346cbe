package org.ackmark.bench.replicas.ssh;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.process.Tool;
import org.ackmark.bench.process.ToolException;

/**
 * The ssh client. The user's configuration applies, including its checks of host keys. Immutable.
 *
 * @param command the program and its options
 * @param loginTimeout time for a login, including the start-up files of its shell
 */
public record Ssh(List<String> command, Duration loginTimeout) {
  /**
   * Never asks for a password, allocates no terminal, notices a dead link after 30 s, and leaves no
   * master connection behind.
   */
  public static final Ssh SYSTEM =
      new Ssh(
          List.of(
              "ssh",
              "-T",
              "-oBatchMode=yes",
              "-oConnectTimeout=20",
              "-oServerAliveInterval=5",
              "-oServerAliveCountMax=6",
              "-oControlMaster=no",
              "-oRemoteCommand=none"),
          Duration.ofSeconds(40));

  public Ssh {
    command = List.copyOf(command);
  }

  /** Returns the command line for a POSIX shell. Every login shell reads these words alike. */
  List<String> shellOn(String destination) {
    return with("--", destination, "exec /bin/sh");
  }

  /** Returns the name to which the configuration maps a destination; empty if ssh does not say. */
  Optional<String> hostName(String destination) throws IOException, InterruptedException {
    String key = "hostname ";
    try {
      return Tool.of(with("-G", "--", destination), loginTimeout)
          .run()
          .lines()
          .filter(line -> line.startsWith(key))
          .map(line -> line.substring(key.length()))
          .findFirst();
    } catch (ToolException e) {
      return Optional.empty();
    }
  }

  private List<String> with(String... words) {
    return Stream.concat(command.stream(), Stream.of(words)).toList();
  }
}
