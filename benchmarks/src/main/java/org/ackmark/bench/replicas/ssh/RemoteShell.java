package org.ackmark.bench.replicas.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ackmark.results.text.Shell.quoted;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.Tool;
import org.ackmark.bench.replicas.node.NodeException;
import org.ackmark.bench.replicas.node.NodeProcess;
import org.apache.commons.io.IOUtils;

/**
 * One ssh session, in which {@code sh} runs one function of the resource {@code host.sh}. Output of
 * the login's start-up files is skipped. One thread may write while another reads.
 */
final class RemoteShell implements AutoCloseable {
  private static final String MARK = "@ackmark ";
  private static final String READY = MARK + "ready";
  private static final String ENDED = ""; // no line is empty
  private static final Pattern HOME = Pattern.compile("~([A-Za-z_][\\w.-]*)?(/|\\z)");

  /** The exit code of ssh for its own errors. */
  private static final int SSH_FAILED = 255;

  /** Bounds on what a talkative host can make this process keep. */
  private static final int MAX_LINE_BYTES = 4096;

  private static final int MAX_LINES = 64;

  /** Time for the host to clean up. After it, the host counts as lost and does so by itself. */
  private static final Duration END_TIMEOUT = Duration.ofSeconds(10);

  private final String destination;
  private final Process process;
  private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();
  private final List<String> errors = new ArrayList<>(); // the last lines; guarded by itself
  private final Thread errorReader;
  private boolean ready; // used only by the reader of the output

  private RemoteShell(String destination, Process process) {
    this.destination = destination;
    this.process = process;
    errorReader = read(process.getErrorStream(), this::keepError, () -> {});
    read(process.getInputStream(), this::keepAnswer, () -> answers.add(ENDED));
  }

  /**
   * Logs in and calls a function. Blocks until it has begun.
   *
   * @param call the function and its arguments, each made by {@code Shell.quoted} or {@link #path}
   * @throws NodeException if the login fails, or its shell does not answer in time
   */
  static RemoteShell call(Ssh ssh, String destination, List<String> call)
      throws IOException, InterruptedException {
    String functions = IOUtils.toString(RemoteShell.class.getResource("host.sh"), UTF_8);
    String script = functions + String.join(" ", call) + "; exit\n";
    RemoteShell shell = new RemoteShell(destination, start(ssh.shellOn(destination)));
    try {
      shell.send(script);
      if (shell.next(ssh.loginTimeout(), "check its shell's start-up files").isEmpty()) {
        throw shell.loginFailure();
      }
      return shell;
    } catch (IOException | InterruptedException | RuntimeException e) {
      shell.kill();
      throw e;
    }
  }

  private static Process start(List<String> command) {
    try {
      return new ProcessBuilder(command).start();
    } catch (IOException e) {
      throw new UsageException("ssh can't be started; install the OpenSSH client", e);
    }
  }

  /** Quotes the name of a program, but leaves {@code ~} or {@code ~user} for the shell. */
  static String program(String path) {
    Matcher home = HOME.matcher(path);
    return home.lookingAt() ? home.group() + rest(path.substring(home.end())) : quoted(path);
  }

  private static String rest(String path) {
    return path.isEmpty() ? "" : quoted(path);
  }

  /** Quotes a path like {@link #program}, so that no program takes it for an option. */
  static String path(String path) {
    return program(path.startsWith("/") || HOME.matcher(path).lookingAt() ? path : "./" + path);
  }

  /** Returns the function's standard input. */
  OutputStream input() {
    return process.getOutputStream();
  }

  /** Sends text to the function. Returns false if the session has ended. */
  boolean send(String text) {
    try {
      input().write(text.getBytes(UTF_8));
      input().flush();
      return true;
    } catch (IOException e) {
      return false; // the reader of the answers learns why
    }
  }

  /**
   * Blocks until the function or its node says something. Returns empty if the session has ended.
   *
   * @param advice what to do if the time is up
   * @throws NodeException if the time is up
   */
  Optional<String> next(Duration limit, String advice) throws NodeException, InterruptedException {
    String line = answers.poll(limit.toNanos(), TimeUnit.NANOSECONDS);
    if (line != null) {
      return line.equals(ENDED) ? Optional.empty() : Optional.of(line);
    }
    throw new NodeException(
        "%s did not answer over ssh within %s s; %s"
            .formatted(destination, limit.toSeconds(), advice));
  }

  /**
   * Blocks until the function has ended, and returns what it said by the first word of each line.
   *
   * @throws NodeException if the session ends before, or is silent for too long
   */
  Map<String, String> facts(Duration limit) throws NodeException, InterruptedException {
    Map<String, String> facts = new HashMap<>();
    while (!facts.containsKey("end")) {
      Optional<String> line = next(limit, "check that its disks and network work");
      if (line.isEmpty()) {
        throw new NodeException(
            "the connection to %s ended early (%s); check that host, and try again"
                .formatted(destination, lastError()));
      }
      String[] words = line.get().split(" ", 3);
      facts.put(words[1], words.length > 2 ? words[2] : "");
    }
    return facts;
  }

  private NodeException loginFailure() throws InterruptedException {
    String said = lastError();
    String advice;
    if (process.isAlive() || process.exitValue() != SSH_FAILED) {
      advice = "give that account a shell that can run /bin/sh";
    } else if (said.contains("Host key verification failed")) {
      advice = "run 'ssh " + destination + "' once to check its host key";
    } else if (said.contains("Permission denied")) {
      advice = "install your key with ssh-copy-id, or add it to ssh-agent";
    } else {
      advice = "make 'ssh " + destination + " true' work without a prompt";
    }
    return new NodeException("can't log in to %s (%s); %s".formatted(destination, said, advice));
  }

  /** Returns the last lines of standard error. Blocks briefly, until the session has ended. */
  List<String> errors() throws InterruptedException {
    if (process.waitFor(END_TIMEOUT)) {
      errorReader.join(Duration.ofSeconds(1)); // a ProxyCommand may keep the pipe open
    }
    synchronized (errors) {
      return List.copyOf(errors);
    }
  }

  String lastError() throws InterruptedException {
    List<String> lines = errors();
    return lines.isEmpty() ? "no message" : lines.getLast().replaceFirst("\\.$", "");
  }

  private void keepAnswer(String line) {
    ready |= line.equals(READY);
    boolean wanted = line.startsWith(MARK) || line.contains(NodeProcess.LISTENS);
    if (ready && wanted && answers.size() < MAX_LINES) {
      answers.add(line);
    }
  }

  private void keepError(String line) {
    synchronized (errors) {
      errors.add(line);
      if (errors.size() > MAX_LINES) {
        errors.removeFirst();
      }
    }
  }

  private Thread read(InputStream stream, Consumer<String> reader, Runnable atEnd) {
    return Thread.ofPlatform()
        .daemon()
        .name("ackmark-ssh")
        .start(() -> {
          try (stream) {
            readLines(stream, reader);
          } catch (IOException e) {
            // the process was killed, which ends its output too
          } finally {
            atEnd.run();
          }
        });
  }

  private static void readLines(InputStream stream, Consumer<String> reader) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    int next;
    do {
      next = stream.read();
      if (next < 0 || next == '\n') {
        String text = line.toString(UTF_8).strip().replaceAll("\\p{Cc}", "?");
        if (!text.isEmpty()) {
          reader.accept(text);
        }
        line.reset();
      } else if (line.size() < MAX_LINE_BYTES) {
        line.write(next);
      }
    } while (next >= 0);
  }

  /** Blocks until the session has ended, and returns whether ssh lost its connection. */
  boolean awaitDrop() throws InterruptedException {
    return process.waitFor() == SSH_FAILED;
  }

  /** Ends the function's input. */
  void endInput() {
    IOUtils.closeQuietly(input()); // fails if the session has ended already
  }

  private void kill() {
    Tool.killTree(process.toHandle());
    process.destroyForcibly(); // closes the pipes
  }

  /** Ends the input, and blocks until the host has cleaned up, but for at most ten seconds. */
  @Override
  public void close() {
    endInput();
    try {
      process.waitFor(END_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      kill();
    }
  }
}
