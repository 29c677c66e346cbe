package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShellFilesTest {
  @TempDir private static Path share;

  @BeforeAll
  static void write() throws IOException {
    ShellFiles.writeTo(share);
  }

  @Test
  void shouldCompleteCommandsAndTheirOptionsInBash() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/bin/bash")), "SKIPPED: there is no bash");
    assertEquals("tune", completed("tu"));
    assertEquals("--secret-file", completed("quorum node --sec"));
    assertEquals("", completed("dump --sec"));
  }

  private static String completed(String words) throws Exception {
    String script =
        "source bash-completion/completions/ackmark; COMP_LINE=\"ackmark $*\";"
            + " COMP_WORDS=($COMP_LINE); COMP_CWORD=$((${#COMP_WORDS[@]} - 1));"
            + " _complete_ackmark 2>/dev/null; echo \"${COMPREPLY[@]}\"";
    Process bash =
        new ProcessBuilder("/bin/bash", "-c", script, "bash", words)
            .directory(share.toFile())
            .start();
    return new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
  }

  @Test
  void shouldGiveANestedCommandItsOwnPage() throws IOException {
    String page = Files.readString(share.resolve("man/man1/ackmark-quorum-node.1"));
    assertTrue(page.contains(".B \\-\\-secret\\-file FILE\n"), page);
    assertTrue(page.contains(".BR ackmark\\-quorum (1)"), page);
    assertTrue(page.contains(".SH EXIT STATUS\n.TP\n.B 0\n"), page);
  }

  @Test
  void shouldNotLetTextBecomeARequestOfTheFormatter() {
    assertEquals("\\&.tar \\(aq5%\\(aq \\e \\[u00B5]s", ManPage.escaped(".tar '5%%' \\ µs"));
  }
}
