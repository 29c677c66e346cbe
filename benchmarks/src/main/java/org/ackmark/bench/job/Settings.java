package org.ackmark.bench.job;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.analysis.ComparisonOptions;
import org.ackmark.bench.analysis.Gate;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.Repository;
import org.ackmark.results.text.Shell;

/** The variables of a job, with their defaults. Those of the manual's table have its meanings. */
record Settings(Runner runner) {
  private static final String EXAMPLE_BUILD =
      "\"$JAVAC\" --release 25 -cp \"$ACKMARK_LIB/*\" -d build *.java && cp -R META-INF build";

  /** What Git does not allow in the name of a branch, and a title may well have. */
  private static final String NOT_IN_A_BRANCH = "[\\p{Cntrl} ~^:?*\\[\\\\]+|\\.{2,}|\\.$|@\\{";

  /**
   * Checks what would otherwise fail only after the measurement.
   *
   * @throws UsageException if a variable is invalid
   */
  void check() {
    timeForRounds();
    margin().ifPresent(ComparisonOptions::parseMargin);
    if (Stream.of(name().split("/", -1)).anyMatch(it -> it.matches("(?i)\\.{0,2}|\\.git"))) {
      throw new UsageException(
          "LOG '%s' can't be the name of a directory; choose another".formatted(name()));
    }
  }

  private String get(String variable, String otherwise) {
    return runner.variable(variable).orElse(otherwise);
  }

  private Path path(String variable, String otherwise) {
    return runner.directory().resolve(get(variable, otherwise));
  }

  /** Returns the command {@code ackmark}; the script that starts the job names its directory. */
  String ackmark() {
    return path("ACKMARK_HOME", ".").resolve("ackmark").toAbsolutePath().toString();
  }

  /** Returns the command of a JMH suite; empty for a log. */
  Optional<String> jmh() {
    return runner.variable("JMH");
  }

  String build() {
    return get("BUILD", jmh().isPresent() ? "true" : EXAMPLE_BUILD);
  }

  String name() {
    return get("LOG", jmh().isPresent() ? "jmh" : "my-log");
  }

  String logPath() {
    return get("LOG_PATH", "build");
  }

  Optional<String> margin() {
    return runner.variable("MARGIN");
  }

  /** Returns {@code --margin} with its value; empty for the default. */
  List<String> marginOption() {
    return margin().map(it -> List.of("--margin", it)).orElse(List.of());
  }

  Gate gate() {
    return Gate.withMargin(margin().orElse(null));
  }

  Duration timeForRounds() {
    String minutes = get("MINUTES", "30").strip();
    if (!minutes.matches("\\d{1,9}")) {
      throw new UsageException("MINUTES must be a whole number, such as 30");
    }
    return Duration.ofMinutes(Long.parseLong(minutes));
  }

  /** Returns the profile and the options of {@code ackmark run}. */
  List<String> runOptions() {
    // The example's log needs more than the profile's 2 s to be steady.
    String options = get("RUN_OPTIONS", "-p observation.time=6s");
    return Stream.concat(Stream.of(get("PROFILE", "gate")), words(options).stream()).toList();
  }

  /** Returns the options of {@code ackmark crash} that cut the power. */
  List<String> powerOptions() {
    List<String> options = new ArrayList<>(List.of("--class", "power"));
    options.addAll(List.of("--states", get("STATES", "400")));
    runner.variable("FS").ifPresent(it -> options.addAll(List.of("--fs", it)));
    return options;
  }

  Path knownFlaws() {
    return path("KNOWN_FLAWS", "known-flaws.txt");
  }

  Path data() {
    return path("DATA", "/var/tmp/ackmark-data");
  }

  Path out() {
    return path("OUT", "ackmark-out");
  }

  List<String> mainBranches() {
    return words(get("MAIN_BRANCH", get("CI_DEFAULT_BRANCH", "main master")));
  }

  Optional<String> acceptedBranch() {
    return runner
        .variable("ACCEPTED_BRANCH")
        .or(() -> jmh().map(_ -> "ackmark-accepted/" + name()))
        .map(it -> it.replaceAll(NOT_IN_A_BRANCH, "-"));
  }

  Optional<String> baselineBranch() {
    return runner
        .variable("BASELINE_BRANCH")
        .or(() -> acceptedBranch().map(_ -> "ackmark-baselines"));
  }

  String remote() {
    return get("BASELINE_REMOTE", "origin");
  }

  /** Returns the remote as a word for the shell, without a token. */
  String publicRemote() {
    return Shell.word(remote().replaceFirst("^(https?://)[^/]*@", "$1"));
  }

  /** Returns the directory that outlives the job, and belongs to this repository's log alone. */
  Path state() {
    String home = get("HOME", System.getProperty("user.home"));
    String all = get("XDG_STATE_HOME", home + "/.local/state") + "/ackmark/";
    return path("STATE_DIR", all + get("REPOSITORY", repositoryName()) + "/" + name());
  }

  /** Returns the runs on this runner. */
  Path baselines() {
    return runner
        .variable("BASELINES")
        .map(runner.directory()::resolve)
        .orElseGet(() -> state().resolve("baselines"));
  }

  /** Returns a path such as team/orders. The part of the address before it may hold a token. */
  private String repositoryName() {
    return Repository.holding(runner.directory())
        .flatMap(it -> it.ask("config", "remote.origin.url"))
        .orElse(get("PWD", runner.directory().toAbsolutePath().toString()))
        .replaceFirst("^[^/]*:(//[^/]*/)?", "")
        .replaceFirst("\\.git$", "");
  }

  private static List<String> words(String text) {
    return Stream.of(text.split("\\s+")).filter(it -> !it.isEmpty()).toList();
  }
}
