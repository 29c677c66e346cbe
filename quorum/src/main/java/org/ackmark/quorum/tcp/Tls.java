package org.ackmark.quorum.tcp;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.ackmark.quorum.net.BadMessageException;
import org.ackmark.quorum.net.NodeId;

/**
 * A node's mutual TLS configuration, for encrypting and authenticating its connections. The
 * protocol is TLS 1.3 from the JDK.
 *
 * <p>Both sides of a connection are verified. Each certificate chain must end at the cluster's
 * certificate authority (CA), and the certificate must contain the node's name as its common name
 * or one of its DNS names. One certificate may serve several nodes. Host names are not checked,
 * because a node keeps its name on whatever host it runs. Nodes also authenticate each other with
 * the cluster's shared secret, inside the encrypted connection.
 *
 * <p>Immutable; later changes to the key and certificate files have no effect.
 */
public final class Tls {
  private static final String PROTOCOL = "TLSv1.3";

  /** How the JDK names the key exchange of TLS 1.3 to whoever verifies a server. */
  private static final String ANY_EXCHANGE = "UNKNOWN";

  private final SslContext connecting;
  private final SslContext listening;
  private final Optional<String> notForServers;

  private Tls(SslContext connecting, SslContext listening, Optional<String> notForServers) {
    this.connecting = connecting;
    this.listening = listening;
    this.notForServers = notForServers;
  }

  /**
   * Reads keys from PEM files. Blocks while it reads.
   *
   * @param certificates the node's own certificate, followed by any intermediate certificates
   * @param key the private key of the node's own certificate, in PKCS#8, not encrypted
   * @param authority the CA certificate for the cluster's nodes; a private CA is allowed
   * @throws IOException when a file can't be read
   * @throws IllegalArgumentException when a file holds something else, or the files don't match
   */
  public static Tls of(Path certificates, Path key, Path authority) throws IOException {
    X509Certificate[] chain = Pem.certificates(certificates).toArray(X509Certificate[]::new);
    PrivateKey privateKey = Pem.privateKey(key, chain[0].getPublicKey());
    try {
      X509TrustManager trust = trusting(Pem.certificates(authority));
      requireTrusted(trust, chain, certificates, authority);
      SslContextBuilder client =
          SslContextBuilder.forClient()
              .keyManager(privateKey, chain)
              .endpointIdentificationAlgorithm(null); // the node's name is verified instead
      SslContextBuilder server =
          SslContextBuilder.forServer(privateKey, chain).clientAuth(ClientAuth.REQUIRE);
      return new Tls(
          context(client, trust),
          context(server, trust),
          notForServers(trust, chain, certificates));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has " + PROTOCOL, e);
    }
  }

  private static SslContext context(SslContextBuilder builder, X509TrustManager trust)
      throws SSLException {
    return builder.sslProvider(SslProvider.JDK).protocols(PROTOCOL).trustManager(trust).build();
  }

  private static X509TrustManager trusting(List<X509Certificate> authorities)
      throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    for (int i = 0; i < authorities.size(); i++) {
      store.setCertificateEntry("authority-" + i, authorities.get(i));
    }
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    return (X509TrustManager) factory.getTrustManagers()[0];
  }

  /**
   * Checks the node's own certificates, so that an error appears at the start and not at every
   * peer.
   */
  private static void requireTrusted(
      X509TrustManager trust, X509Certificate[] chain, Path certificates, Path authority) {
    try {
      trust.checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
    } catch (CertificateException e) {
      throw new IllegalArgumentException(
          "certificates=%s are not valid now, or not signed by authority=%s: %s"
              .formatted(certificates, authority, rootOf(e).getMessage()),
          e);
    }
  }

  /** Only a node that listens needs a certificate for servers, so it is checked when one does. */
  private static Optional<String> notForServers(
      X509TrustManager trust, X509Certificate[] chain, Path certificates) {
    try {
      trust.checkServerTrusted(chain, ANY_EXCHANGE);
      return Optional.empty();
    } catch (CertificateException e) {
      return Optional.of(
          "certificates=%s are not valid for a TLS server: %s"
              .formatted(certificates, rootOf(e).getMessage()));
    }
  }

  /**
   * Throws IllegalArgumentException if other nodes would not accept this certificate when they
   * connect.
   */
  void requireForServers() {
    notForServers.ifPresent(reason -> {
      throw new IllegalArgumentException(reason);
    });
  }

  /** Returns the handler that encrypts a connection; it must come first in the pipeline. */
  ChannelHandler handler(Channel channel, boolean connects, long handshakeNs) {
    SslHandler handler = (connects ? connecting : listening).newHandler(channel.alloc());
    handler.setHandshakeTimeout(handshakeNs, TimeUnit.NANOSECONDS);
    return handler;
  }

  /**
   * Checks that the other side's certificate contains its node's name. Call it after the TLS
   * handshake.
   */
  static void requireName(Channel channel, NodeId other) throws BadMessageException {
    try {
      var session = channel.pipeline().get(SslHandler.class).engine().getSession();
      List<String> names = Pem.names((X509Certificate) session.getPeerCertificates()[0]);
      if (!names.contains(other.name())) {
        throw new BadMessageException(
            "the certificate of %s lacks that node's name; it was issued for %s"
                .formatted(other, names));
      }
    } catch (SSLPeerUnverifiedException e) {
      throw new BadMessageException(e.getMessage());
    }
  }

  /** Returns in one sentence why a TLS connection ended, or why it did not begin. */
  static String reason(SSLException thrown) {
    Throwable root = rootOf(thrown);
    if (thrown instanceof NotSslRecordException) {
      return "the peer does not use TLS, which this node requires";
    }
    return root instanceof GeneralSecurityException
        ? "the peer's certificate is not valid now, or not signed by the trusted authority: "
            + root.getMessage()
        : "TLS: " + root.getMessage();
  }

  private static Throwable rootOf(Throwable thrown) {
    Throwable root = thrown;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return root;
  }

  @Override
  public String toString() {
    return "keys";
  }
}
