package org.ackmark.bench.replicas.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.ackmark.quorum.net.LocalTimer;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalCounters;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeSessionTest {
  private static final NodeId NODE = new NodeId(0, "node");
  private static final ReplicaConfig PART =
      new ReplicaConfig(
          ReplicaConfig.Role.FOLLOWER, WalOptions.of(Variant.GROUP), Level.SYNCED, false);
  private static final ReplicaConfig UNUSABLE =
      new ReplicaConfig(
          ReplicaConfig.Role.RATIS, WalOptions.of(Variant.GROUP), Level.SYNCED, false);

  @TempDir private Path parent;

  @Test
  void shouldNotReportDamagedFilesThatWereDeleted() throws IOException {
    try (LocalTimer timer = new LocalTimer();
        NodeSession session = afterDamage(timer)) {
      assertInstanceOf(ControlMessage.Failed.class, ask(session, new ControlMessage.Count()));
      assertEquals(new ControlMessage.Done(), ask(session, new ControlMessage.End()));
      assertNothingToReport(session);
    }
  }

  @Test
  void shouldNotReportDamagedFilesThatWereReplaced() throws IOException {
    try (LocalTimer timer = new LocalTimer();
        NodeSession session = afterDamage(timer)) {
      assertEquals(new ControlMessage.Done(), ask(session, new ControlMessage.Open(PART)));
      assertInstanceOf(
          ControlMessage.Failed.class, ask(session, new ControlMessage.Open(UNUSABLE)));
      assertNothingToReport(session);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldDeleteAbandonedFilesUnlessTheyWereReleased(boolean released) throws Exception {
    Path folder = parent.resolve("abandoned-" + released);
    try (LocalTimer timer = new LocalTimer()) {
      NodeSession session = new NodeSession(NODE, folder, () -> null, timer);
      assertEquals(new ControlMessage.Done(), ask(session, new ControlMessage.Open(PART)));
      if (released) {
        assertEquals(new ControlMessage.Done(), ask(session, new ControlMessage.Release()));
      }
      Thread own =
          Thread.getAllStackTraces().keySet().stream()
              .filter(thread -> thread.getName().endsWith("abandoned-" + released))
              .findFirst()
              .orElseThrow();
      session.abandon();
      own.join();
    }
    assertEquals(released, Files.exists(folder));
  }

  private NodeSession afterDamage(LocalTimer timer) throws IOException {
    Path folder = Files.createDirectory(parent.resolve("session"));
    Files.writeString(folder.resolve("part.json"), "damaged");
    return new NodeSession(NODE, folder, () -> null, timer);
  }

  private static void assertNothingToReport(NodeSession session) {
    assertEquals(
        new ControlMessage.Counted(WalCounters.NONE), ask(session, new ControlMessage.Count()));
  }

  private static Message ask(NodeSession session, ControlMessage request) {
    CompletableFuture<Message> answer = new CompletableFuture<>();
    session.handle(NODE, request, answer::complete);
    return answer.join();
  }
}
