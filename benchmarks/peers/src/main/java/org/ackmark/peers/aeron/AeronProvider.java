package org.ackmark.peers.aeron;

import io.aeron.archive.Archive;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.peers.JarVersion;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.spi.ForeignLog;
import org.ackmark.wal.spi.LogProvider;

/**
 * Aeron Archive with {@code fileSyncLevel} 1, which forces each written block to the device without
 * the file's metadata (Javadoc of {@code Archive.Configuration}); 0, the default, doesn't. A record
 * is durable once the counter of the recorded position has passed it. All channels are in shared
 * memory. The archive can't allocate its files beforehand.
 */
public final class AeronProvider implements LogProvider {
  private static final String NEEDED = "jdk.internal.misc"; // a package of java.base

  @Override
  public String name() {
    return "aeron";
  }

  @Override
  public Optional<String> version() {
    return JarVersion.of(Archive.class);
  }

  @Override
  public Guarantee guarantee() {
    return Guarantee.POWER_LOSS;
  }

  @Override
  public ForeignLog open(Path directory) throws IOException {
    if (!Object.class.getModule().isOpen(NEEDED, AeronProvider.class.getModule())) {
      throw new IOException(
          "Aeron needs the JVM flag --add-opens=java.base/" + NEEDED + "=ALL-UNNAMED");
    }
    return new AeronLog(new EmbeddedArchive(directory.toFile()));
  }
}
