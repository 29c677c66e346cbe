package org.ackmark.bench.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.ackmark.wal.spi.LogProvider;

/**
 * The source of a log that this program was not built with. Immutable.
 *
 * @param type its class, without a package
 */
public record OwnLogSource(String type, String text) {
  private static final String CLASS_PATH = System.getProperty("java.class.path");

  /** Returns the template that users begin with. */
  public static OwnLogSource template() throws IOException {
    return new OwnLogSource(
        "MyLog", Files.readString(Path.of("src", "main", "my-log", "MyLog.java")));
  }

  /**
   * Returns the template, which hides the records that it is to remove, and so many more. The size
   * of {@code mark} says which.
   */
  public static OwnLogSource removing(int tooMany) throws IOException {
    return template()
        .with(
            "public String name() {",
            "public boolean removesRecords() { return true; } public String name() {")
        .with("readAll((lsn, record) -> {});", "readAll((lsn, record) -> appended = lsn);")
        .with(
            "readAll(visitor);",
            """
            long first = path.resolveSibling("mark").toFile().length();
            readAll((lsn, record) -> { if (lsn >= first) visitor.visit(lsn, record); });
            }
            public void removeBefore(long token) throws IOException {
              try (var mark = new RandomAccessFile(path.resolveSibling("mark").toFile(), "rw")) {
                mark.setLength(token + %s);
              }
            """
                .formatted(tooMany));
  }

  /** Returns a copy in which {@code part}, which occurs once, is replaced. */
  public OwnLogSource with(String part, String other) {
    assertEquals(2, text.split(Pattern.quote(part), -1).length, part);
    return new OwnLogSource(type, text.replace(part, other));
  }

  /** Compiles it into a folder, and names it there as a provider. */
  public Path compile(Path folder) throws IOException {
    Path services = Files.createDirectories(folder.resolve("META-INF/services"));
    Files.writeString(services.resolve(LogProvider.class.getName()), type);
    Path source = Files.writeString(folder.resolve(type + ".java"), text);
    String[] words = {"-proc:none", "-cp", CLASS_PATH, "-d", folder + "", source + ""};
    assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, words));
    return folder;
  }
}
