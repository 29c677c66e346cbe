package org.ackmark.quorum.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.InetSocketAddress;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PeerAddressTest {
  /** Otherwise the node would never try to connect again. */
  @Test
  void shouldEndALookUpWhateverTheNameServiceThrows() {
    IllegalStateException broken = new IllegalStateException("injected");
    PeerAddress place =
        new PeerAddress(
            InetSocketAddress.createUnresolved("athens.invalid", 1),
            _ -> {
              throw broken;
            });
    var address = place.now().toCompletableFuture();
    ExecutionException failure =
        assertThrows(ExecutionException.class, () -> address.get(10, TimeUnit.SECONDS));
    assertEquals(broken, failure.getCause());
  }
}
