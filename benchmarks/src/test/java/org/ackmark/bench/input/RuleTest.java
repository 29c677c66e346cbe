package org.ackmark.bench.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.ackmark.wal.Variant;
import org.junit.jupiter.api.Test;

class RuleTest {
  @Test
  void shouldNotRefuseANameForItsCapitalLetters() {
    Rule<Variant> rule = Rule.constant(Variant.class);
    assertEquals(Variant.MMAP_GROUP, rule.read("Mmap-GROUP"));
    assertEquals(
        "can't be 'GRUOP'; did you mean 'group'?",
        assertThrows(IllegalArgumentException.class, () -> rule.read("GRUOP")).getMessage());
  }
}
