package org.ackmark.bench.replicas.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ControlKindTest {
  /** A node of an earlier release must understand this, to say which version it is. */
  @Test
  void shouldKeepTheReleasedNamesOfMessages() {
    assertEquals("{\"kind\":\"describe\"}", ControlCodec.json(new ControlMessage.Describe()));
    assertEquals("{\"kind\":\"readUse\"}", ControlCodec.json(new ControlMessage.ReadUse()));
  }
}
