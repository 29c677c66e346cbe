package org.ackmark.bench.command;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceConfigurationError;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.doctor.WorkDirectory;
import org.ackmark.bench.measure.Watchdog;
import org.ackmark.bench.process.Tasks;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.Logs;
import org.ackmark.results.model.Reason;
import org.ackmark.wal.Variant;
import org.ackmark.wal.spi.LogProvider;

/**
 * Loads and validates user-supplied log implementations before a measurement starts. They are
 * third-party code, so any exception or error must be expected.
 */
final class PluginValidator {
  private static final Pattern CLASS_FILE = Pattern.compile("(\\S+) has been .*?version (\\d+).*");
  private static final int CLASS_FILE_OF_JAVA_0 = 44;

  /** A crash test writes for several times as long. */
  private static final Duration MAX_LOSS_WINDOW = Duration.ofMinutes(1);

  private PluginValidator() {}

  /**
   * Returns the names of all logs that can be loaded.
   *
   * @throws UsageException if one can't be loaded, or has a name that can't be used
   */
  static List<String> names() {
    return checked(Logs::foreign).stream().map(LogProvider::name).toList();
  }

  /**
   * Loads logs and returns them.
   *
   * @throws UsageException if one can't be loaded, or has a name that can't be used
   */
  static List<LogProvider> checked(Supplier<List<LogProvider>> loading) {
    String loaded = "";
    try {
      Map<String, LogProvider> named = new HashMap<>();
      List<LogProvider> all = loading.get();
      for (LogProvider log : all) {
        loaded = Logs.type(log).getName() + ": ";
        requireUsable(log);
        requireOnce(Logs.type(log));
        LogProvider other = named.put(log.name(), log);
        if (other != null) {
          throw new UsageException(
              "two logs are named '%s': %s and %s; rename or remove one"
                  .formatted(log.name(), place(Logs.type(other)), place(Logs.type(log))));
        }
      }
      return all;
    } catch (UsageException e) {
      throw e;
    } catch (Exception | Error e) {
      throw new UsageException("a third-party log can't be loaded: " + loaded + why(e), e);
    }
  }

  /**
   * Opens and closes each log in an empty subdirectory of the work directory.
   *
   * @throws UsageException if a log throws anything
   */
  static void requireOpening(Collection<LogProvider> logs, Path directory)
      throws IOException, InterruptedException {
    if (logs.isEmpty()) {
      return;
    }
    try (WorkDirectory work = WorkDirectory.claim(directory)) {
      int count = 0;
      for (LogProvider log : logs) {
        Path folder = work.folder("trial-" + ++count);
        tryOpening(log, folder);
      }
    }
  }

  private static void tryOpening(LogProvider log, Path folder) throws InterruptedException {
    Future<Void> attempt = Tasks.start("ackmark-opening", () -> log.open(folder).close());
    try {
      attempt.get(Watchdog.timeoutNs(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      attempt.cancel(true); // its trials will fail with a thread dump, and the others can go on
    } catch (ExecutionException e) {
      throw new UsageException(
          "log '%s' can't be opened in a new directory: %s"
              .formatted(log.name(), why(e.getCause())),
          e);
    }
  }

  private static void requireUsable(LogProvider log) {
    String name = log.name();
    String type = Logs.type(log).getName();
    if (name == null || name.isBlank() || name.matches(".*[/\\p{Cntrl}].*")) { // it names files
      throw new UsageException(
          "%s returns the name '%s'; a log name must not be blank or contain '/' or control characters"
              .formatted(type, name));
    }
    if (Stream.concat(Variant.labels().stream(), Stream.of(LogSpec.RATIS))
        .anyMatch(name::equalsIgnoreCase)) {
      throw new UsageException(
          "%s is named '%s', which is reserved for a built-in log; choose another name"
              .formatted(type, name));
    }
    if (log.guarantee() == null) {
      throw new UsageException(type + " returns null from guarantee()");
    }
    if (Stream.of(log.version(), log.settings(), log.lossWindow()).anyMatch(Objects::isNull)) {
      throw new UsageException(type + " returns null from version() or settings() or lossWindow()");
    }
    if (log.lossWindow()
        .filter(it -> !it.isPositive() || it.compareTo(MAX_LOSS_WINDOW) > 0)
        .isPresent()) {
      throw new UsageException(
          "the lossWindow() of '%s' must be positive and at most a minute, or empty"
              .formatted(name));
    }
  }

  /** Java would use the first of several copies, which may be an old one. */
  private static void requireOnce(Class<?> log) throws IOException {
    String file = log.getName().replace('.', '/') + ".class";
    List<URL> copies = Collections.list(log.getClassLoader().getResources(file));
    if (copies.size() > 1) {
      throw new UsageException(
          "the log %s is on the class path twice: %s and %s; remove one"
              .formatted(log.getName(), place(copies.get(0), file), place(copies.get(1), file)));
    }
  }

  private static String place(Class<?> log) {
    return log.getName()
        + " in "
        + place(log.getProtectionDomain().getCodeSource().getLocation(), "");
  }

  /** Returns the jar or directory of a class file, as users write it. */
  private static Path place(URL found, String file) {
    String jar = found.toString().replaceFirst("^jar:", "");
    return Path.of(URI.create(jar.replaceFirst("!?/" + Pattern.quote(file) + "$", "/")));
  }

  private static String why(Throwable e) {
    Matcher built = CLASS_FILE.matcher(String.valueOf(e.getMessage()));
    if (e instanceof UnsupportedClassVersionError && built.matches()) {
      return "%s was built for Java %s, and this is Java %s; build it with javac --release %3$s"
          .formatted(
              built.group(1),
              Integer.parseInt(built.group(2)) - CLASS_FILE_OF_JAVA_0,
              Runtime.version().feature());
    }
    if (e instanceof NoClassDefFoundError) {
      return "the class %s is missing; put its jar next to the log's jar, or set ACKMARK_JAVA_HOME to a"
              .formatted(String.valueOf(e.getMessage()).replace('/', '.'))
          + " full JDK if it is a JDK class";
    }
    if (e instanceof ServiceConfigurationError) {
      String what = e.getMessage().replaceFirst("^[\\w.]+: ", "");
      return e.getCause() == null ? what : what + ": " + why(e.getCause());
    }
    return Reason.of(e);
  }
}
