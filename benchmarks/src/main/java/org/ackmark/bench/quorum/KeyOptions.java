package org.ackmark.bench.quorum;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.replicas.node.NodeServer;
import org.ackmark.quorum.tcp.Secret;
import org.ackmark.quorum.tcp.TcpOptions;
import org.ackmark.quorum.tcp.Tls;
import picocli.CommandLine.Option;

/**
 * Command-line options for authentication between replica nodes: a shared secret, and keys for
 * mutual TLS. The secret comes from a file or the environment, because command lines are visible to
 * all users.
 */
final class KeyOptions {
  private static final String VARIABLE = NodeServer.SECRET_VARIABLE;

  @Option(
      names = "--secret-file",
      description =
          "Read the secret that all nodes share from this file (default: the value of "
              + VARIABLE
              + ").")
  private Path secretFile;

  @Option(
      names = "--certificate",
      description =
          "This node's certificate in PEM, for mutual TLS. It must contain the node's name.")
  private Path certificate;

  @Option(
      names = "--key",
      description = "The private key of this node's certificate, in PEM as PKCS#8.")
  private Path key;

  @Option(
      names = "--authority",
      description =
          "The certificate of the certificate authority (CA) that signs the nodes' certificates, in"
              + " PEM.")
  private Path authority;

  /** Returns the options of the cluster's connections, with the secret and the keys if given. */
  TcpOptions tcp() {
    TcpOptions options = TcpOptions.of(NodeServer.CLUSTER);
    options = secret().map(options::withSecret).orElse(options);
    return tls().map(options::withTls).orElse(options);
  }

  private Optional<Secret> secret() {
    try {
      return NodeServer.secret(secretFile);
    } catch (NoSuchFileException e) {
      throw new UsageException("--secret-file: " + secretFile + ": no such file", e);
    } catch (IOException e) {
      throw new UsageException("--secret-file: " + secretFile + " can't be read", e);
    } catch (IllegalArgumentException e) {
      String from = secretFile == null ? VARIABLE : "--secret-file " + secretFile;
      throw new UsageException(from + ": " + e.getMessage(), e);
    }
  }

  private Optional<Tls> tls() {
    List<Path> files = Stream.of(certificate, key, authority).filter(Objects::nonNull).toList();
    if (files.isEmpty()) {
      return Optional.empty();
    }
    if (files.size() < 3) {
      throw new UsageException("--certificate, --key and --authority must be specified together");
    }
    try {
      return Optional.of(Tls.of(certificate, key, authority));
    } catch (IOException | IllegalArgumentException e) {
      throw new UsageException("keys: " + e.getMessage(), e);
    }
  }
}
