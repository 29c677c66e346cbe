package org.ackmark.bench.subject;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.process.PluginLoader;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.spi.ForeignLog;
import org.ackmark.wal.spi.ForeignStore;
import org.ackmark.wal.spi.LogProvider;
import org.ackmark.wal.spi.StoreProvider;

/**
 * A plugin's provider, whose methods run with the plugin's loader as the thread's context class
 * loader. Libraries find their services and configuration through that loader, and the threads that
 * a log starts inherit it.
 */
record ContextProvider(LogProvider provider, PluginLoader loader) implements LogProvider {
  interface Call<T, E extends Exception> {
    T get() throws E;
  }

  static <T, E extends Exception> T with(ClassLoader loader, Call<T, E> call) throws E {
    ClassLoader before = ContextLog.enter(loader);
    try {
      return call.get();
    } finally {
      ContextLog.enter(before);
    }
  }

  @Override
  public String name() {
    return with(loader, provider::name);
  }

  @Override
  public Guarantee guarantee() {
    return with(loader, provider::guarantee);
  }

  @Override
  public ForeignLog open(Path directory) throws IOException {
    return ContextLog.of(with(loader, () -> provider.open(directory)), loader);
  }

  @Override
  public ForeignLog open(Path directory, long segmentBytes) throws IOException {
    return ContextLog.of(with(loader, () -> provider.open(directory, segmentBytes)), loader);
  }

  @Override
  public Optional<Duration> lossWindow() {
    return with(loader, provider::lossWindow);
  }

  @Override
  public boolean removesRecords() {
    return with(loader, provider::removesRecords);
  }

  @Override
  public boolean allowsSeveralInstances() {
    return with(loader, provider::allowsSeveralInstances);
  }

  @Override
  public Optional<String> version() {
    return with(loader, provider::version);
  }

  @Override
  public List<LogProvider> otherSettings() {
    return loaded(with(loader, provider::otherSettings));
  }

  @Override
  public List<LogProvider> tunings() {
    return loaded(with(loader, provider::tunings));
  }

  private List<LogProvider> loaded(List<LogProvider> others) {
    return others.stream().<LogProvider>map(other -> new ContextProvider(other, loader)).toList();
  }

  @Override
  public Optional<String> settings() {
    return with(loader, provider::settings);
  }

  @Override
  public Optional<String> adapterWork() {
    return with(loader, provider::adapterWork);
  }

  @Override
  public Optional<StoreProvider> store() {
    return with(loader, provider::store).map(store -> new Store(store, loader));
  }

  /** Only the opening runs with the plugin's loader, and the threads that it starts. */
  private record Store(StoreProvider store, PluginLoader loader) implements StoreProvider {
    @Override
    public ForeignStore open(Path directory) throws IOException {
      return with(loader, () -> store.open(directory));
    }

    @Override
    public String settings() {
      return with(loader, store::settings);
    }

    @Override
    public String differences() {
      return with(loader, store::differences);
    }
  }

  @Override
  public boolean isControl() {
    return with(loader, provider::isControl);
  }
}
