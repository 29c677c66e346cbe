package org.ackmark.peers;

import java.io.IOException;
import java.nio.file.Path;
import org.ackmark.wal.spi.ForeignStore;
import org.ackmark.wal.spi.StoreProvider;

/** Provides an engine as a {@link GroupedStore}, with its description. */
public record DescribedStore(String settings, String whatDiffers, Opening opening)
    implements StoreProvider {
  @FunctionalInterface
  public interface Opening {
    GroupedStore.Engine open(Path directory) throws IOException;
  }

  @Override
  public ForeignStore open(Path directory) throws IOException {
    return new GroupedStore(opening.open(directory));
  }

  @Override
  public String differences() {
    return whatDiffers + " " + GroupedStore.WORK;
  }
}
