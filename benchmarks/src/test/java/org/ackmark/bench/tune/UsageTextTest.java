package org.ackmark.bench.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UsageTextTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          --quorum 3 --failures one    | --quorum 3 --failures one | ""
          --ssh <hosts>                | --ssh=db2:/a,db3:/a       | --ssh 'db2:/a,db3:/a'
          --ssh <hosts> --delay 1ms    | --resume run --ssh db2    | --ssh db2 --delay 1ms
          --hosts <home>/h.yaml        | --hosts /home/a/h.yaml    | --hosts /home/a/h.yaml
          --quorum 3,5 --processes 5   | --resume run              | --processes 3
          --zones rack --failures zone | --resume run              | --zones rack --failures zone
          """)
  void shouldNotSuggestALoadOnOtherReplicasThanWereTuned(
      String stored, String typed, String options) {
    List<String> placement =
        UsageText.placement(List.of(stored.split(" ")), List.of(typed.split(" ")), 3);
    assertEquals(options, String.join(" ", placement));
  }
}
