package org.ackmark.bench.subject;

import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.ackmark.bench.process.ClassPath;
import org.ackmark.bench.process.Plugin;
import org.ackmark.bench.process.PluginLoader;
import org.ackmark.wal.spi.LogProvider;

/** Finds the third-party logs that plugins provide. */
public final class Logs {
  /**
   * The system property for logs that make their files beforehand; see {@link LogProvider#open}.
   */
  public static final String LIKELY_BYTES = "ackmark.likelyBytes";

  /** The system property with the maximum number of bytes that such a log will be given. */
  public static final String EXPECTED_BYTES = "ackmark.expectedBytes";

  private Logs() {}

  /** Returns the third-party logs whose classes this program can load, in all their settings. */
  public static List<LogProvider> foreign() {
    Stream<LogProvider> onClassPath = providers(Logs.class.getClassLoader()).stream();
    return inAllSettings(Stream.concat(onClassPath, providers(ClassPath.loaders())));
  }

  /** Returns the logs of some plugins, in all their settings. */
  public static List<LogProvider> all(List<PluginLoader> loaders) {
    return inAllSettings(providers(loaders));
  }

  /** Returns each log, followed by its other settings and its tunings. */
  public static List<LogProvider> inAllSettings(Stream<LogProvider> logs) {
    return logs.flatMap(log -> Stream.of(List.of(log), log.otherSettings(), log.tunings()))
        .flatMap(List::stream)
        .toList();
  }

  private static Stream<LogProvider> providers(List<PluginLoader> loaders) {
    return loaders.stream()
        .flatMap(loader ->
            ContextProvider.with(loader, () -> providers(loader)).stream()
                .filter(log -> loader.equals(log.getClass().getClassLoader()))
                .map(log -> new ContextProvider(log, loader)));
  }

  private static List<LogProvider> providers(ClassLoader loader) {
    return ServiceLoader.load(LogProvider.class, loader).stream()
        .map(ServiceLoader.Provider::get)
        .toList();
  }

  /** Returns the logs of this JVM's plugins, without their other settings and without controls. */
  public static List<LogProvider> added() {
    return added(ClassPath.loaders());
  }

  /** Returns the logs of some plugins, as {@link #added()} does. */
  public static List<LogProvider> added(List<PluginLoader> loaders) {
    return providers(loaders).filter(log -> !log.isControl()).toList();
  }

  /** Returns the class that implements a provider. */
  public static Class<?> type(LogProvider log) {
    return log instanceof ContextProvider loaded ? loaded.provider().getClass() : log.getClass();
  }

  /** Returns the plugin of a log; empty for a log on the class path. */
  public static Optional<Plugin> plugin(LogProvider log) {
    return log instanceof ContextProvider loaded
        ? Optional.of(loaded.loader().plugin())
        : Optional.empty();
  }

  public static Optional<LogProvider> foreign(String name) {
    return foreign().stream().filter(p -> p.name().equals(name)).findFirst();
  }

  /**
   * Returns the third-party log of that name.
   *
   * @throws IllegalArgumentException if no plugin provides it
   */
  public static LogSpec required(String name) {
    return LogSpec.of(
        foreign(name)
            .orElseThrow(() -> new IllegalArgumentException("no provider of log=" + name)));
  }
}
