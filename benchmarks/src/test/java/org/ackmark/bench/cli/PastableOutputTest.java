package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class PastableOutputTest {
  @Test
  void shouldNotSuggestAProgramThatIsNotInThePath() {
    assertEquals(
        "To continue: ./ackmark run 'my profile.yaml' --resume out",
        printed("./ackmark", false, "To continue: ackmark run 'my profile.yaml' --resume out"));
    assertEquals(
        "Run:\n  sudo '$a b/ackmark' crash --replay x\n  sudo '$a b/ackmark' crash --fs xfs",
        printed(
            "$a b/ackmark",
            true,
            "Run:\n  ackmark crash --replay x\n  sudo ackmark crash --fs xfs"));
  }

  @Test
  void shouldNotChangeSentencesOrJson() {
    String text =
        """
        ackmark: the directory holds files that
        ackmark did not create; use --dir
          ackmark crash tests them.
          "replay" : "ackmark crash --replay x"\
        """;
    assertEquals(text, printed("./ackmark", true, text));
  }

  private static String printed(String program, boolean sudo, String line) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (PrintStream out = new PastableOutput(bytes, program, sudo)) {
      out.println(line);
    }
    return bytes.toString(StandardCharsets.UTF_8).stripTrailing();
  }
}
