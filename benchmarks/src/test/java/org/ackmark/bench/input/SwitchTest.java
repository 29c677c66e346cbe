package org.ackmark.bench.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SwitchTest {
  private static final Rule<Boolean> ON_OR_OFF =
      Rule.choice(List.of(true, false), on -> on ? "on" : "off");
  private static final Rule<Long> SIZE_OR_OFF = Rule.orOff(Rule.between("1B", "1MiB"));

  @ParameterizedTest
  @CsvSource({"on, true", "Yes, true", "TRUE, true", "off, false", "no, false", "False, false"})
  void shouldNotRefuseAnotherWordOfTheSameMeaning(String word, boolean on) {
    assertEquals(on, ON_OR_OFF.read(word));
    assertEquals(on, Rule.trueOrFalse().read(word));
    if (on) {
      assertThrows(IllegalArgumentException.class, () -> SIZE_OR_OFF.read(word));
    } else {
      assertEquals(0, SIZE_OR_OFF.read(word));
    }
  }

  @Test
  void shouldNotSuggestTheOppositeWord() {
    assertEquals(Optional.empty(), NearestName.of("no", List.of("on")));
    assertEquals(Optional.empty(), NearestName.of("on", List.of("always", "no")));
    assertEquals(Optional.of("off"), NearestName.of("of", List.of("on", "off")));
    assertThrows(IllegalArgumentException.class, () -> ON_OR_OFF.read("of"));
  }
}
