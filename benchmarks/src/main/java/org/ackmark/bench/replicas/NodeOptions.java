package org.ackmark.bench.replicas;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.quorum.log.LogCodec;
import org.ackmark.quorum.net.Codec;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.register.RegisterCodec;
import org.ackmark.quorum.tcp.TcpOptions;

/** The options of a node, which creates its directory if it is missing. Immutable. */
public record NodeOptions(
    NodeId self, Path directory, InetSocketAddress listen, TcpOptions tcp, String version) {
  /** The name of all clusters of this program. */
  public static final String CLUSTER = "ackmark";

  public static final List<Codec> CODECS =
      List.of(
          new LogCodec(),
          new RegisterCodec(),
          new ControlCodec(),
          new EchoCodec(),
          new StampCodec());

  /** The environment variable that may hold the secret. */
  public static final String SECRET_VARIABLE = "ACKMARK_SECRET";
}
