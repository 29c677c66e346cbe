package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.process.PluginLoader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The current directory may be another user's, so nothing in it is loaded or run unasked. */
class CurrentDirectoryIT {
  @TempDir private Path here;

  @Test
  void shouldLoadNoPluginUnlessAsked() throws Exception {
    Path service = here.resolve("plugins").resolve(PluginLoader.SERVICE);
    Files.createDirectories(service.getParent());
    Files.writeString(service, "org.example.Planted\n");

    String unasked = said("run smoke --dry-run");
    assertTrue(unasked.contains("observations"), unasked);
    assertFalse(unasked.contains("Planted"), unasked);
    String asked = said("run smoke --dry-run --log-path plugins");
    assertTrue(asked.contains("Planted"), asked);
  }

  @Test
  void shouldRunNoDriverOrModuleInPlaceOfItsOwn() throws Exception {
    Path driver = Files.createDirectories(here.resolve("benchmarks/drivers")).resolve("sqlite");
    Files.writeString(driver, "#!/bin/sh\ntouch '%s/ran'\n".formatted(here));
    assertTrue(driver.toFile().setExecutable(true));
    Files.writeString(here.resolve("sqlite3.py"), "open('ran', 'w')\n");

    String said = said("systems sqlite --cost --dry-run --allow-busy --out out");
    assertFalse(Files.exists(here.resolve("ran")), said);
  }

  private String said(String words) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("@" + Path.of("..", "jvm.options").toAbsolutePath());
    command.addAll(Program.quickFlags());
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Ackmark.class.getName()));
    command.addAll(List.of(words.split(" ")));
    return Program.rest(
        new ProcessBuilder(command).directory(here.toFile()).redirectErrorStream(true).start());
  }
}
