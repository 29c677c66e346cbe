package org.ackmark.bench.run;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.ackmark.bench.engine.HostMain;
import org.ackmark.bench.input.UsageException;

/**
 * Checks that another build of Ackmark can be measured beside this one. Each build holds a number
 * in {@code protocol.txt}, and only builds with the same number are compared.
 *
 * <p>Raise the number when you change what one build needs of the other: the names of {@link
 * HostMain}, {@code MeterProfiler} and the JMH benchmarks, the JSON of {@code Assignment}, the
 * worker's requests, the files that a trial leaves, or the way of taking turns.
 */
final class BuildProtocol {
  static final String FILE = "org/ackmark/bench/run/protocol.txt";

  private BuildProtocol() {}

  /**
   * Requires that the build in a jar has the number of this one.
   *
   * @param build its name, for people
   * @throws UsageException if it has another number or none, or the file is no jar
   */
  static void requireSame(String build, Path jar) {
    try (ZipFile other = new ZipFile(jar.toFile());
        InputStream own = BuildProtocol.class.getResourceAsStream("/" + FILE)) {
      ZipEntry number = other.getEntry(FILE);
      if (number == null
          || !Arrays.equals(own.readAllBytes(), other.getInputStream(number).readAllBytes())) {
        throw new UsageException(
            "the build '%s' starts its measurements differently from this one, so the two can't take turns; measure each with its own ackmark, and use ackmark compare"
                .formatted(build));
      }
    } catch (IOException e) {
      throw new UsageException(jar + " can't be read as a jar: " + e.getMessage(), e);
    }
  }
}
