package org.ackmark.results.model;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

class RunTest {
  @Test
  void shouldFollowTheFiguresKeyOfTheProfile() {
    assertFalse(run("mine", profile().put("figures", "none")).claimsFigures());
    assertTrue(run("smoke", profile().put("figures", "claimed")).claimsFigures());
  }

  private static ObjectNode profile() {
    return JsonNodeFactory.instance.objectNode();
  }

  private static Run run(String profileName, ObjectNode profile) {
    return Run.started("id", 2, "1.0", profileName, profile, 1, List.of(), null, Samples.START);
  }
}
