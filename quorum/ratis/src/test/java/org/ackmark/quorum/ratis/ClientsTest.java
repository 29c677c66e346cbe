package org.ackmark.quorum.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.junit.jupiter.api.Test;

class ClientsTest {
  /** Otherwise no request could be sent any more after as many as may be in flight. */
  @Test
  void shouldEndARequestThatRatisRefusesAtOnce() throws Exception {
    RatisGroup group = RatisGroup.onThisMachine("refusing", 1);
    StateMachineException refusal = new StateMachineException("injected", null, false);
    Clients.Call refusing =
        (_, message) -> {
          message.getContent(); // as if it had been sent, so that it is not repeated
          throw new CompletionException(refusal);
        };
    try (Clients clients = new Clients(group, Duration.ofMillis(100))) {
      for (int i = 0; i < Settings.MAX_IN_FLIGHT; i++) {
        var outcome = clients.send(refusing, Message.EMPTY);
        assertEquals(refusal, assertThrows(ExecutionException.class, outcome::get).getCause());
      }
    }
  }
}
