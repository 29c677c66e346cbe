package org.ackmark.bench.command;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.input.NearestName;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.Checkout;
import org.ackmark.bench.process.ClassPath;
import org.ackmark.bench.process.Plugin;
import org.ackmark.bench.process.PluginLoader;
import org.ackmark.bench.subject.Logs;
import org.ackmark.results.text.Shell;
import org.ackmark.wal.Variant;
import org.ackmark.wal.spi.LogProvider;
import picocli.CommandLine.Option;

/**
 * The {@code --log} and {@code --log-path} options, which load and select third-party log
 * implementations.
 */
public final class ThirdPartyLogOptions {
  private static final String NO_LOG =
      "no jar or directory in --log-path contains a file "
          + PluginPaths.SERVICE
          + " that names its LogProvider";

  @Option(
      names = "--log",
      description =
          "Also use the third-party log with this LogProvider name. The log can be your own or come"
              + " from the profile 'peers'; repeatable (default: all logs in --log-path and the"
              + " directory plugins beside ackmark).")
  private List<String> names = new ArrayList<>();

  @Option(
      names = "--log-path",
      paramLabel = "JAR|DIR",
      description =
          "Load your own log, or classes that it needs, from this jar or directory; repeatable.")
  private List<Path> places = new ArrayList<>();

  private final List<Path> known = new ArrayList<>();
  private List<Path> built; // stand for the places if the log was built; else null

  /** Returns the values of {@code --log-path}. */
  public List<Path> places() {
    return List.copyOf(places);
  }

  /** Returns the values of {@code --log}. */
  public List<String> names() {
    return List.copyOf(names);
  }

  /** Uses the products of a build in place of {@code --log-path}. */
  public void loadFrom(List<Path> products) {
    built = List.copyOf(products);
  }

  /** Returns the loaded plugins that come from {@code --log-path}. */
  public List<Plugin> given() {
    return ClassPath.plugins().subList(0, plugins(sources()).size());
  }

  private List<Path> sources() {
    return built == null ? places : built;
  }

  /**
   * Returns the plugins in some jars and directories, without loading them.
   *
   * @throws UsageException if one does not exist, or Java can't use it
   */
  public static List<Plugin> plugins(List<Path> paths) {
    return PluginPaths.of(paths, Optional.empty());
  }

  /**
   * Loads the logs of another build, which may have the same names as the logs of this JVM.
   *
   * @throws UsageException if one can't be loaded
   */
  public static List<LogProvider> logsApart(List<Plugin> plugins) {
    return PluginValidator.checked(
        () -> Logs.all(plugins.stream().map(PluginLoader::new).toList()));
  }

  /**
   * Returns the third-party logs that are named by {@code --log} or among the variants. Loads their
   * plugins for this JVM and for those that it starts.
   *
   * @throws UsageException if {@code --log} names none, or a log can't be loaded
   */
  public List<String> named(List<String> variants) {
    load();
    List<String> added = added();
    List<String> asked = // a provider may have a comma in its name
        names.stream()
            .flatMap(
                name -> added.contains(name) ? Stream.of(name) : Stream.of(name.split(",", -1)))
            .toList();
    asked.forEach(this::require);
    if (names.isEmpty() && added.isEmpty() && !places.isEmpty()) {
      throw new UsageException(NO_LOG);
    }
    return Stream.concat(asked.stream(), variants.stream().filter(added::contains))
        .distinct()
        .toList();
  }

  /** Returns all logs in the jars and directories, which are measured if nothing is named. */
  public List<String> added() {
    return Logs.added().stream().map(LogProvider::name).toList();
  }

  /**
   * Returns the logs that {@code load} or {@code tune} measures: the named ones, or else all that
   * can run.
   *
   * @throws UsageException if a named log lacks the store that is asked for
   */
  public List<LogProvider> ofOpenLoad(
      List<String> variants, boolean replicated, TypedOptions typed) {
    List<String> named = named(variants);
    boolean all = named.isEmpty() && variants.isEmpty() && !replicated;
    List<LogProvider> logs = new ArrayList<>();
    for (String name : all ? added() : named) {
      LogProvider log = Logs.foreign(name).orElseThrow();
      if (log.store().isPresent() || !typed.has("--store")) {
        logs.add(log);
      } else if (!all) {
        typed.refuse("needs a store, but the log '" + name + "' has none", "--store");
      }
    }
    ignoreUnlessAmong(
        logs, typed, "your log " + (replicated ? "can't be replicated" : "has no store"));
    return logs;
  }

  /** Says why {@code --log-path} has no effect, if none of the measured logs can come from it. */
  public void ignoreUnlessAmong(List<LogProvider> measured, TypedOptions typed, String why) {
    boolean used =
        measured.stream()
            .map(Logs::plugin) // the path may only hold classes that a log needs
            .anyMatch(plugin -> given().isEmpty() || plugin.filter(given()::contains).isPresent());
    if (!used) {
      typed.ignore(
          typed
              .first("--log", "--variant", "--tuned")
              .map(it -> it + " chooses other logs")
              .orElse(why),
          "--log-path");
    }
  }

  /** Also loads the logs of {@code run peers}, if they are built. */
  public void addPeers() {
    Peers.built().map(Peers::logs).ifPresent(known::add);
  }

  /**
   * Returns the file of the profile {@code peers} and adds its logs; empty for any other profile.
   *
   * @throws UsageException if they are not built
   */
  public Optional<String> addPeersIfNamed(String profile) {
    Optional<Peers> peers = Peers.asked(profile);
    peers.map(Peers::logs).ifPresent(known::add);
    return peers.map(Peers::profile);
  }

  public void load() {
    List<Plugin> all =
        Stream.of(PluginPaths.of(sources(), Checkout.home()), plugins(known))
            .flatMap(List::stream)
            .distinct()
            .toList();
    ClassPath.add(all);
    if (!all.isEmpty()) {
      PluginValidator.names();
    }
  }

  /** Fails if there is no log of that name. Null stands for a variant, which needs no provider. */
  public void require(String name) {
    if (name == null) {
      return;
    }
    if (Variant.labelled(name).isPresent()) {
      throw new UsageException(
          "--log %s is a built-in log variant; use --variant instead".formatted(name));
    }
    List<String> known = PluginValidator.names();
    if (!known.contains(name) && !loadPeer(name)) {
      throw new UsageException("there is no log '%s'; %s".formatted(name, hint(name, known)));
    }
  }

  /** Loads the logs of {@code run peers} if they are built; returns whether one has that name. */
  private boolean loadPeer(String name) {
    addPeers();
    load();
    return PluginValidator.names().contains(name);
  }

  private String hint(String name, List<String> known) {
    if (!known.isEmpty()) {
      return NearestName.hint(name, known);
    }
    return places.isEmpty() ? "specify its jar or directory with --log-path" : NO_LOG;
  }

  /** Returns the options to repeat when a run is continued, each after a space. */
  String repeated() {
    return places.stream()
        .map(place -> " --log-path " + Shell.word(place.toString()))
        .collect(Collectors.joining());
  }

  /**
   * Copies the log paths from another command line, because a stored run may have redacted its own.
   */
  void usePlacesOf(ThirdPartyLogOptions others) {
    if (!places.isEmpty() && others.places.isEmpty()) {
      throw new UsageException(
          "the run was started with --log-path; specify --log-path again to resume it");
    }
    places = others.places;
  }
}
