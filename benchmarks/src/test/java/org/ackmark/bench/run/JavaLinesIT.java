package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Replication;
import org.ackmark.results.show.report.JavaLines;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JavaLinesIT {
  private static final String PROGRAM =
      """
      import java.net.*; import java.nio.file.*; import java.util.*;
      import org.ackmark.wal.*; import org.ackmark.wal.io.*; import org.ackmark.wal.store.*;
      import org.ackmark.quorum.*; import org.ackmark.quorum.log.*; import org.ackmark.quorum.tcp.*;
      import org.ackmark.quorum.net.*;
      public class Opened {
        public static Object run(Path root) throws Exception {
          var members = List.of(new NodeId(0, "a"), new NodeId(1, "b"), new NodeId(2, "c"));
          var otherAddresses = new HashMap<NodeId, InetSocketAddress>();
          var ownAddress = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
          var opened = new ArrayDeque<AutoCloseable>();
          try {
            for (NodeId self : members.reversed()) {
              Path directory = Files.createDirectory(root.resolve(self.name()));
              var network = new TcpNetwork(self, TcpOptions.of("test"), List.of(new LogCodec()), (_, _) -> {});
              opened.push(network);
              LINES
              opened.push(store);
              store.put(Bytes.utf8("key"), Bytes.utf8("value"));
              store.snapshot();
              return store.guarantee();
            }
            return null;
          } finally {
            for (AutoCloseable each : opened) each.close();
          }
        }
      }
      """;

  @TempDir Path folder;

  @Test
  void shouldNotPrintLinesThatFailToOpenAStoreAlone() throws Exception {
    assertEquals("POWER_LOSS", run(lines(WalOptions.of(Variant.MMAP_GROUP), null)));
  }

  @ParameterizedTest
  @CsvSource({"WRITTEN, PROCESS_CRASH", "SYNCED, POWER_LOSS"})
  void shouldNotOpenAQuorumAtAnotherLevel(String level, String guarantee) throws Exception {
    WalOptions options = WalOptions.of(Variant.ASYNC).withSegmentBytes(1 << 20);
    assertEquals(
        guarantee, run(lines(options, new Replication("log", 3, 2, 2, level, "loopback"))));
  }

  @Test
  void shouldNeitherListADefaultNorOmitAnotherSetting() {
    WalOptions plain = WalOptions.of(Variant.GROUP);
    assertFalse(lines(plain, null).contains("Map"));
    for (Preallocation each : Preallocation.values()) {
      WalOptions options =
          plain.withPreallocation(each, 1).withGroup(8192, WalOptions.AUTO_DELAY, 3);
      assertEquals(
          options,
          WalOptions.of(
              Pattern.compile("\"(.+)\", \"(.+)\"")
                  .matcher(lines(options, null))
                  .results()
                  .collect(Collectors.toMap(it -> it.group(1), it -> it.group(2)))));
    }
  }

  @Test
  void shouldNotOfferTheseLinesForAnotherLogOrProtocol() {
    assertEquals(
        "",
        lines(WalOptions.of(Variant.GROUP), new Replication("abd", 3, 2, 2, "SYNCED", "loopback")));
    assertEquals(Optional.empty(), JavaLines.of("rocksdb", Parameters.none(), Optional.empty()));
  }

  private static String lines(WalOptions options, Replication quorum) {
    return JavaLines.of(
            options.variant().label(),
            LogSpec.of(options).storeKnobs(),
            Optional.ofNullable(quorum))
        .orElse("");
  }

  /** Runs each node's part of the lines, puts into the store, and returns its guarantee. */
  private String run(String lines) throws Exception {
    String ofNodes =
        lines
            .replace("// On each follower", "if (self.number() > 0) { //")
            .replaceFirst("(network.listen.*);", "otherAddresses.put(self, $1);")
            .replace("// On the leader", "opened.push(replica); continue; } //");
    Path source =
        Files.writeString(folder.resolve("Opened.java"), PROGRAM.replace("LINES", ofNodes));
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                null,
                null,
                "-proc:none",
                "-cp",
                System.getProperty("java.class.path"),
                source.toString()));
    try (URLClassLoader loader = new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
      return loader
          .loadClass("Opened")
          .getMethod("run", Path.class)
          .invoke(null, folder)
          .toString();
    }
  }
}
