package org.ackmark.bench.subject;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.AssertionFailedError;

class CodeVersionTest {
  private static final String SOURCE =
      "class One { int f(int x) { int y = x * 3; if (y > 7) { throw new Error(); } return y; } }";

  @TempDir Path folder;

  @Test
  void shouldChangeWithTheCodeAndNotWithComments() throws IOException {
    String version = version("a", SOURCE);
    assertEquals(version, version("b", "/** A comment. */\n\n" + SOURCE.replace("if", "\nif")));
    assertNotEquals(version, version("c", SOURCE.replace("* 3", "* 4")));
  }

  @Test
  void shouldNameTheCodeThatRunsHere() {
    assertTrue(CodeVersion.ofLog().matches("[0-9a-f]{16}"), CodeVersion.ofLog());
    assertNotEquals(CodeVersion.ofLog(), CodeVersion.of(Test.class, ""));
  }

  private String version(String name, String source) throws IOException {
    Path classes = Files.createDirectory(folder.resolve(name));
    Path file = Files.writeString(classes.resolve("One.java"), source);
    int code =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-proc:none", "-g", "-d", classes.toString(), file.toString());
    assertEquals(0, code);
    return CodeVersion.hash(classes);
  }

  /** The lanes of the crash lab ask at the same time. */
  @Test
  void shouldReadAJarThatIsOpenAlready() throws Exception {
    Class<?> inAJar = AssertionFailedError.class;
    URI jar = URI.create("jar:" + inAJar.getProtectionDomain().getCodeSource().getLocation());
    try (FileSystem open = FileSystems.newFileSystem(jar, Map.of())) {
      assertEquals(CodeVersion.hash(open.getPath("/")), CodeVersion.of(inAJar, ""));
    }
  }
}
