package org.ackmark.quorum.register;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Service;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.KeyValue;

/**
 * A replica without an identity, which acknowledges whenever its store does. That is how one of
 * 1.4.0 behaves, so it throws at any message that 1.4.0 does not know.
 */
final class TrustingReplica implements Service {
  private final LocalCopy copy;

  TrustingReplica(KeyValue store) {
    this.copy = new LocalCopy(store);
  }

  @Override
  public void handle(NodeId from, Message request, Replier replier) {
    LocalCopy.reading(() -> answer(request)).thenAccept(replier::reply);
  }

  private CompletionStage<Message> answer(Message request)
      throws IOException, InterruptedException {
    return switch (request) {
      case RegisterMessage.QueryTag(Bytes key) ->
          CompletableFuture.completedStage(new RegisterMessage.TagHeld(copy.held(key).tag()));
      case RegisterMessage.Query(Bytes key) -> CompletableFuture.completedStage(copy.held(key));
      case RegisterMessage.Store store ->
          copy.store(store).thenApply(_ -> new RegisterMessage.Stored());
      default -> throw new AssertionError("request=" + request);
    };
  }
}
