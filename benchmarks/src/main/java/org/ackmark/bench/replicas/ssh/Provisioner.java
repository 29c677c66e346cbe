package org.ackmark.bench.replicas.ssh;

import static org.ackmark.bench.replicas.ssh.RemoteShell.path;
import static org.ackmark.results.text.Shell.quoted;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.Tool;
import org.ackmark.bench.replicas.node.NodeException;
import org.ackmark.bench.replicas.spec.Login;

/** Checks that hosts can run this program, and copies it to those that lack it. Thread-safe. */
final class Provisioner {
  private static final Duration ANSWER_TIMEOUT = Duration.ofMinutes(2);
  private static final int MIB = 1 << 20;
  private static final String INSTALL =
      "install ackmark there, and name the host in a file for --hosts";
  private static final String ELSEWHERE = "set XDG_CACHE_HOME on that host to another directory";

  private final Ssh ssh;
  private final ProgramCopy program;
  private final Consumer<String> notes;
  private final String platform;
  private final String libc;

  /**
   * A host that has passed the checks.
   *
   * @param address where this machine calls it
   * @param builds the directory of its copies of the program
   * @param freeBytes the room in that directory; unlimited if it is not known
   */
  record Examined(
      Login login, InetAddress address, boolean installed, String builds, long freeBytes) {}

  Provisioner(Ssh ssh, ProgramCopy program, Consumer<String> notes)
      throws IOException, InterruptedException {
    this.ssh = ssh;
    this.program = program;
    this.notes = notes;
    this.platform = Tool.of(List.of("uname", "-sm"), ANSWER_TIMEOUT).run().strip();
    Path maps = Path.of("/proc/self/maps");
    boolean musl =
        Files.exists(maps)
            && Files.readString(maps, StandardCharsets.ISO_8859_1).contains("/ld-musl-");
    this.libc = musl ? "musl" : "glibc";
  }

  /**
   * Logs in and checks the host. Blocks until it has answered.
   *
   * @throws UsageException if the host or its directory can't be used
   * @throws NodeException if the login fails
   */
  Examined examine(Login login) throws IOException, InterruptedException {
    Optional<InetAddress> given = NodeAddress.given(login);
    List<String> call =
        List.of("examine", path(login.directory()), program.name, quoted(platform), libc);
    Map<String, String> facts;
    try (RemoteShell shell = RemoteShell.call(ssh, login.destination(), call)) {
      facts = shell.facts(ANSWER_TIMEOUT);
    }
    String builds = facts.get("builds");
    requireNoProblem(login, builds, facts);
    if (facts.containsKey("other")) {
      notes.accept(
          "%s: %s is from another run; delete it if that run has ended."
              .formatted(login.destination(), facts.get("other")));
    }
    String freeKib = facts.getOrDefault("free", "");
    return new Examined(
        login,
        given.isPresent() ? given.get() : address(login, facts.get("connection")),
        facts.containsKey("installed"),
        builds,
        freeKib.matches("[0-9]{1,15}") ? Long.parseLong(freeKib) << 10 : Long.MAX_VALUE);
  }

  private InetAddress address(Login login, String connection)
      throws IOException, InterruptedException {
    List<InetAddress> named =
        ssh.hostName(login.destination()).map(NodeAddress::lookUp).orElse(List.of());
    return NodeAddress.choose(named, connection)
        .orElseThrow(() ->
            new UsageException(
                "the address of %1$s is not known here; write %1$s=ADDRESS in --ssh"
                    .formatted(login.destination())));
  }

  /**
   * Copies the program unless the host has it. Blocks until it is installed. A copy that fails
   * leaves nothing on the host.
   *
   * @param timeLimitNs of the whole command
   * @throws UsageException if the host has no room for it, can't run it, or gets it too slowly
   * @throws NodeException if the connection fails
   */
  void install(Examined host, long timeLimitNs) throws IOException, InterruptedException {
    if (host.installed()) {
      return;
    }
    String name = host.login().destination();
    long mib = Math.ceilDiv(program.bytes(), MIB);
    if (host.freeBytes() / MIB < mib) {
      throw new UsageException(
          "%s has %s MiB free in %s, but ackmark needs %s MiB; make room, or %s"
              .formatted(name, host.freeBytes() / MIB, host.builds(), mib, ELSEWHERE));
    }
    notes.accept("Copying ackmark and Java to %s (%s MiB).".formatted(name, mib));
    try (RemoteShell shell = RemoteShell.call(ssh, name, List.of("install_build", program.name))) {
      try {
        program.writeTo(new TimedCopy(shell.input(), name, program.bytes(), timeLimitNs));
      } catch (FileSystemException e) {
        throw e; // a file of this machine
      } catch (IOException e) {
        // the host has stopped reading, and says why
      }
      shell.endInput();
      requireNoProblem(host.login(), host.builds(), shell.facts(ANSWER_TIMEOUT));
    }
  }

  private void requireNoProblem(Login login, String builds, Map<String, String> facts) {
    String problem = facts.get("problem");
    if (problem != null) {
      String what = sentence(problem, facts.get("detail"), login.directory(), builds);
      throw new UsageException(login.destination() + " " + what);
    }
  }

  /** Returns what follows the name of the host, for a problem that host.sh reports. */
  private String sentence(String problem, String detail, String directory, String builds) {
    return switch (problem) {
      case "platform" ->
          "runs %s, but this machine runs %s; %s".formatted(detail, platform, INSTALL);
      case "libc" ->
          "has the C library %s, but this machine has %s; %s".formatted(detail, libc, INSTALL);
      case "java" ->
          "can't run this machine's Java, perhaps because its C library differs (%s); %s"
              .formatted(detail, INSTALL);
      case "missing" -> "has no directory %s; create it, or name another".formatted(directory);
      case "file" -> "has a file at %s; name a directory".formatted(directory);
      case "unwritable" ->
          "can't write to %s (%s); make it writable for this login, or name another directory"
              .formatted(directory, detail);
      case "tar" -> "has no tar to unpack ackmark; install tar there";
      case "cksum" -> "has neither cksum nor md5sum to check its copy of ackmark; install one";
      case "noexec" -> "does not run programs from %s (noexec); %s".formatted(builds, ELSEWHERE);
      default ->
          "can't store ackmark in %s (%s); make room, or %s".formatted(builds, detail, ELSEWHERE);
    };
  }
}
