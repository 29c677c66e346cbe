package org.ackmark.bench.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateStateTest {
  @TempDir private Path folder;

  @Test
  void shouldNotNeedAWritableHome() throws IOException {
    Path home = Files.createFile(folder.resolve("home"));
    PrivateState state = new PrivateState(List.of(home.resolve("state"), folder.resolve("next")));

    state.keep("../key", "command");

    assertEquals(Optional.of("command"), state.read("../key", String.class));
    Path file = DirectoryTrees.entries(folder.resolve("next")).getFirst();
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    state.forget("../key");
    assertEquals(Optional.empty(), state.read("../key", String.class));
  }

  @Test
  void shouldNotUseTheDirectoryOfAnotherUser() throws IOException {
    assumeTrue(System.getProperty("user.name").equals("root"), "SKIPPED: needs root");
    Path home = Files.createDirectory(folder.resolve("home"));
    PrivateState planted = new PrivateState(List.of(home));
    planted.keep("key", "command");
    assertEquals(Optional.of("command"), planted.read("key", String.class));
    Files.setAttribute(home, "unix:uid", 65534);

    new PrivateState(List.of(home.resolve("state"))).keep("key", "command");

    assertFalse(Files.exists(home.resolve("state")));
    assertEquals(Optional.empty(), planted.read("key", String.class));
  }
}
