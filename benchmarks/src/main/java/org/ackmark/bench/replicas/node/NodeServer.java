package org.ackmark.bench.replicas.node;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.ackmark.bench.machine.EnvironmentReader;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.quorum.log.LogCodec;
import org.ackmark.quorum.net.Codec;
import org.ackmark.quorum.net.LocalTimer;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Service;
import org.ackmark.quorum.register.RegisterCodec;
import org.ackmark.quorum.tcp.Admission;
import org.ackmark.quorum.tcp.Incidents;
import org.ackmark.quorum.tcp.Secret;
import org.ackmark.quorum.tcp.TcpNetwork;
import org.ackmark.quorum.tcp.TcpOptions;
import org.ackmark.results.model.environment.Environment;
import org.ackmark.results.store.json.JsonText;
import org.ackmark.results.store.json.Redactor;
import org.ackmark.wal.io.PosixDisk;

/**
 * The replica server that {@code ackmark quorum node} runs. It locks its data directory, and
 * creates a separate session for each log or key-value store that is measured. When the last
 * connection to a session closes, the server waits for a grace period and then deletes the session
 * and its files. Thread-safe.
 */
public final class NodeServer implements AutoCloseable {
  /** The name of all clusters of this program. */
  public static final String CLUSTER = "ackmark";

  /** The environment variable that may hold the secret. */
  public static final String SECRET_VARIABLE = "ACKMARK_SECRET";

  public static final List<Codec> CODECS =
      List.of(
          new LogCodec(),
          new RegisterCodec(),
          new ControlCodec(),
          new EchoCodec(),
          new StampCodec());

  /** Time for a coordinator to reconnect. After it, the coordinator counts as ended. */
  private static final long GRACE_NS = TimeUnit.SECONDS.toNanos(60);

  /** Session names are used as directory names. */
  private static final Pattern SESSION = Pattern.compile("[a-z0-9][a-z0-9-]{0,63}");

  private static final String IDENTITY = "node-identity";

  private final NodeId self;
  private final Path directory;
  private final String version;
  private final Closeable lock;
  private final String identity;
  private final TcpNetwork network;
  private final LocalTimer timer = new LocalTimer();
  private final Map<String, Attended> sessions = new ConcurrentHashMap<>();
  private InetSocketAddress address;

  private NodeServer(Options options, Closeable lock, Incidents incidents) throws IOException {
    this.self = Names.node(options.number());
    this.directory = options.directory();
    this.version = options.version();
    this.lock = lock;
    this.identity = identity(directory);
    this.network = new TcpNetwork(self, options.tcp(), CODECS, incidents);
  }

  /**
   * The options of a node. Immutable.
   *
   * @param number number of its replica
   * @param directory created if it is missing
   * @param version the {@link org.ackmark.bench.process.Build} of this program, as text
   */
  public record Options(
      int number, Path directory, InetSocketAddress listen, TcpOptions tcp, String version) {}

  /** A session and the number of its connections. */
  private record Attended(NodeSession session, int connections) {}

  /**
   * Starts a node.
   *
   * @throws IOException if the address is not available, or the directory is not usable or in use
   * @throws IllegalArgumentException if other machines could reach it and it has no secret
   */
  public static NodeServer start(Options options, Incidents incidents)
      throws IOException, InterruptedException {
    Closeable lock = new PosixDisk(Files.createDirectories(options.directory())).lock();
    NodeServer server = null;
    try {
      server = new NodeServer(options, lock, incidents);
      server.address = server.network.listen(options.listen(), server.admission());
      return server;
    } catch (IOException | InterruptedException | RuntimeException e) {
      if (server == null) {
        lock.close();
      } else {
        server.close();
      }
      throw e;
    }
  }

  /**
   * Returns the directory's identity. Two nodes with the same one use the same directory, or copies
   * of it.
   */
  private static String identity(Path directory) throws IOException {
    Path file = directory.resolve(IDENTITY);
    if (!Files.exists(file)) {
      Files.writeString(file, UUID.randomUUID().toString());
    }
    return Files.readString(file).strip();
  }

  public NodeId id() {
    return self;
  }

  public InetSocketAddress address() {
    return address;
  }

  private Admission admission() {
    return new Admission() {
      @Override
      public Service service(NodeId from, String session) {
        if (!SESSION.matcher(session).matches()) {
          throw new IllegalArgumentException(
              "session='" + session + "' is not a valid directory name");
        }
        return sessions.compute(session, (name, there) -> joined(name, there)).session;
      }

      @Override
      public void left(NodeId from, String session) {
        sessions.computeIfPresent(
            session, (_, there) -> new Attended(there.session, there.connections - 1));
        timer.schedule(GRACE_NS, () -> sessions.computeIfPresent(session, NodeServer::abandoned));
      }
    };
  }

  private Attended joined(String name, Attended there) {
    return there == null
        ? new Attended(new NodeSession(self, directory.resolve(name), this::describe, timer), 1)
        : new Attended(there.session, there.connections + 1);
  }

  private static Attended abandoned(String name, Attended there) {
    if (there.connections > 0) {
      return there;
    }
    there.session.abandon();
    return null;
  }

  private ControlMessage describe() {
    Instant now = Instant.now();
    Environment environment = EnvironmentReader.read(KernelFiles.live(), List.of(directory), now);
    Redactor redactor =
        Redactor.standard().hiding(directory.toAbsolutePath(), "target").hiding(environment);
    return new ControlMessage.Description(
        version,
        identity,
        MeasuredDirectory.deviceIdentity(directory),
        TimeUnit.MILLISECONDS.toMicros(now.toEpochMilli()),
        JsonText.pretty(environment, redactor));
  }

  /** Ends all connections and sessions, and waits for them. Keeps the files. */
  @Override
  public void close() throws IOException {
    network.close();
    timer.close();
    sessions.values().forEach(each -> each.session.close());
    lock.close();
  }

  /** Returns 256 random bits as text. */
  public static String newSecret() {
    byte[] random = new byte[32];
    new SecureRandom().nextBytes(random);
    return HexFormat.of().formatHex(random);
  }

  /** Reads the secret from a file or, if that is null, from {@link #SECRET_VARIABLE}. */
  public static Optional<Secret> secret(Path file) throws IOException {
    if (file != null) {
      return Optional.of(Secret.in(file));
    }
    String text = System.getenv(SECRET_VARIABLE);
    return text == null || text.isBlank() ? Optional.empty() : Optional.of(Secret.of(text));
  }
}
