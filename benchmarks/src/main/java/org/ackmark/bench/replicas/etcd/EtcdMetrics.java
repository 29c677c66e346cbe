package org.ackmark.bench.replicas.etcd;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;

/**
 * The metrics that an etcd member reports at {@code /metrics}. Immutable.
 *
 * @param leads whether the member is the leader
 * @param committed the number of Raft log entries that the member considers committed
 * @param syncs the total number of syncs of the member's log and database
 */
record EtcdMetrics(boolean leads, long committed, long syncs) {
  private static final int TIMEOUT_MS = 10_000;

  /** A commit of bbolt, the database of etcd, syncs its pages and then its meta page. */
  private static final int SYNCS_PER_BACKEND_COMMIT = 2;

  /** Asks the member at that URL, and blocks until it has answered. */
  static EtcdMetrics from(String url) throws IOException {
    URLConnection connection = URI.create(url + "/metrics").toURL().openConnection(Proxy.NO_PROXY);
    connection.setConnectTimeout(TIMEOUT_MS);
    connection.setReadTimeout(TIMEOUT_MS);
    try (InputStream body = connection.getInputStream()) {
      return parse(new String(body.readAllBytes(), StandardCharsets.UTF_8));
    }
  }

  /** Reads the text format of Prometheus. Fails if a metric is missing, rather than count 0. */
  static EtcdMetrics parse(String text) throws IOException {
    return new EtcdMetrics(
        value(text, "etcd_server_is_leader") == 1,
        value(text, "etcd_server_proposals_committed_total"),
        value(text, "etcd_disk_wal_fsync_duration_seconds_count")
            + value(text, "etcd_disk_backend_commit_duration_seconds_count")
                * SYNCS_PER_BACKEND_COMMIT);
  }

  private static long value(String text, String name) throws IOException {
    return text.lines()
        .filter(line -> line.startsWith(name + " "))
        .map(line -> Math.round(Double.parseDouble(line.substring(name.length()))))
        .findFirst()
        .orElseThrow(() -> new IOException("etcd does not report the metric " + name));
  }
}
