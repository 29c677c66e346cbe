package org.ackmark.bench.job;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ackmark.bench.analysis.Judgement;
import org.ackmark.bench.cli.Ackmark;
import org.ackmark.bench.command.Terminal;
import org.ackmark.bench.process.JavaCommand;
import org.ackmark.bench.process.TestRepository;
import org.ackmark.bench.process.Tool;
import org.ackmark.results.judge.compare.ChangeKind;
import org.ackmark.results.judge.compare.Comparison;
import org.ackmark.results.judge.compare.Design;
import org.ackmark.results.judge.compare.Outcome;
import org.ackmark.results.judge.compare.Rules;
import org.ackmark.results.judge.compare.Side;
import org.ackmark.results.judge.gate.GateResult;
import org.ackmark.results.judge.verdict.Verdict;

/**
 * A repository with a bare origin, and its CI jobs, which run in this JVM. Git is real. The command
 * {@code ackmark} is a stand-in that notes its calls; the rigs use the real one.
 */
final class Team {
  /**
   * Stands in for JMH. The file {@code times} has a line for each method: its time and its noise.
   */
  static final String JMH =
      """
      echo "$PWD" >>"$TEAM/places"
      n=$(wc -l <"$TEAM/places")
      awk -v n=$n -v only="$JMH_PATTERN" -v calls="$TEAM/measured" '
        BEGIN { printf "[" }
        ("a.B.m" NR) ~ only {
          t = $1 * (1 + $2 * (int((n - 1) / 2) % 2 ? 1 : -1)) + n / 1000
          printf "%s{\\"benchmark\\":\\"a.B.m%d\\",\\"mode\\":\\"avgt\\",\\"primaryMetric\\":", comma, NR
          printf "{\\"score\\":%f,\\"scoreUnit\\":\\"us/op\\",\\"rawData\\":[[%f]]}}", t, t
          printf "%s ", $1 >>calls; comma = ","
        }
        END { print "]" }' times >"$JMH_JSON"
      """;

  final Path folder;
  final TestRepository source;
  final Map<String, String> settings = new HashMap<>();
  int user;

  /** Takes the place of the gate; null for the real one. */
  Supplier<Judgement> verdict;

  /** The checkout of the latest job. */
  TestRepository clone;

  private int clones;

  Team(Path temporary) throws IOException {
    folder = temporary.toRealPath();
    source = TestRepository.in(folder.resolve("source"));
    source.git("checkout", "--quiet", "-b", "main");
    source.git("init", "--quiet", "--bare", "-b", "main", "../origin");
    program(
        "ackmark",
        """
        echo "$*" >>"$TEAM/calls"
        case $1 in
          crash) eval "${DURING_CRASH-}"; exit "${CRASH:-0}" ;;
          run) mkdir -p "$OUT/run"; echo "${JOB-}" >"$OUT/run/run.json" ;;
          baseline)
            eval "${DURING_PROMOTE-}"
            [ "${PROMOTE:-0}" = 0 ] || exit "$PROMOTE"
            copy=$5/run-$(ls "$5" 2>/dev/null | wc -l)
            mkdir -p "$copy"
            echo "$(cat "$3/run.json")${6-}" >"$copy/run.json" ;;
        esac
        """);
    program("sudo", "exit 1");
    settings.putAll(
        Map.of("TEAM", "" + folder, "ACKMARK_HOME", "" + folder, "HOME", folder + "/home"));
    settings.putAll(Map.of("PATH", folder + ":" + Tool.searchPath(), "DATA", folder + "/data"));
    settings.putAll(
        Map.of("OUT", "out", "BUILD", "mkdir build", "GITHUB_STEP_SUMMARY", folder + "/summary"));
  }

  void program(String name, String script) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    assertTrue(Files.writeString(file, "#!/bin/sh\n" + script).toFile().setExecutable(true));
  }

  /** Commits the file {@code times} to the current branch, pushes it, and returns the commit. */
  String push(String times) throws IOException {
    String commit = source.commit("times", times);
    source.git("push", "--quiet", "--force", "../origin", "HEAD");
    return commit;
  }

  /** Makes a shallow clone of the source's current branch, as a hosted runner does. */
  TestRepository checkOut() throws IOException {
    Path place = folder.resolve("runner-" + ++clones + "/orders");
    String branch = source.git("branch", "--show-current");
    source.git(
        "clone", "--quiet", "--depth=1", "-b", branch, "file://" + folder + "/origin", "" + place);
    clone = new TestRepository(place);
    return clone;
  }

  /** Runs a job in a new clone, which it must leave as it was, and returns its exit code. */
  int job(String... words) throws IOException {
    TestRepository own = checkOut();
    int code = jobIn(own.top(), words);
    assertEquals("", own.git("status", "--porcelain", "--", ":!out"));
    clone = own;
    return code;
  }

  int jobIn(Path directory, String... words) throws IOException {
    for (String file : List.of("summary", "measured", "calls", "places")) {
      Files.deleteIfExists(folder.resolve(file));
    }
    File log = folder.resolve("log").toFile();
    try (PrintStream printed = new PrintStream(new FileOutputStream(log, true), true, UTF_8)) {
      Terminal terminal = new Terminal(printed, printed, List.of());
      Runner runner =
          new Runner(
              directory,
              Map.copyOf(settings),
              terminal,
              Redirect.appendTo(log),
              user,
              Duration.ZERO);
      return new CiJob(runner, real -> verdict == null ? real : judgedAsTold(real))
          .run(List.of(words));
    }
  }

  /** Starts a job in a JVM of its own. */
  Process start(String... words) throws IOException {
    List<String> all = Stream.concat(Stream.of(CiJob.ARGUMENT), Stream.of(words)).toList();
    List<String> flags = List.of("-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + folder);
    ProcessBuilder job = new ProcessBuilder(JavaCommand.of(flags, Ackmark.class.getName(), all));
    job.environment().clear();
    job.environment().putAll(settings);
    return job.directory(checkOut().top().toFile()).redirectErrorStream(true).start();
  }

  private Subject judgedAsTold(Subject real) {
    Supplier<Judgement> told = verdict;
    return new Subject() {
      @Override
      public Measured beside(String base) throws IOException, InterruptedException {
        real.beside(base);
        return _ -> told.get();
      }

      @Override
      public Measured alone() throws IOException, InterruptedException {
        real.alone();
        return _ -> told.get();
      }
    };
  }

  /** Lets the gate find this outcome. */
  void judge(Outcome outcome) {
    verdict = () -> found(outcome);
  }

  static Judgement found(Outcome outcome) {
    Side side = new Side("log", List.of("run"), List.of());
    return switch (outcome) {
      case BROKEN -> Judgement.of(found(Outcome.SAME).result().with(new Verdict.Failed("lost")));
      case FAILED -> Judgement.of(GateResult.failed("gate", null, "a benchmark failed"));
      case INCONCLUSIVE -> Judgement.of(GateResult.unable("gate", null, "too few runs"));
      case REGRESSED, IMPROVED, SAME -> {
        Comparison comparison =
            new Comparison(
                Comparison.SCHEMA,
                1,
                "gate",
                Design.SESSIONS,
                side,
                side,
                Rules.STANDARD,
                1,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                ChangeKind.valueOf(outcome.name()),
                null,
                List.of(),
                null);
        yield Judgement.of(GateResult.of("gate", null, List.of(comparison)));
      }
    };
  }

  /** Returns a file of the team's folder; empty if there is none. */
  String read(String name) throws IOException {
    Path file = folder.resolve(name);
    return Files.exists(file) ? Files.readString(file) : "";
  }

  String summary() throws IOException {
    return read("summary");
  }

  /** Returns the times that the stand-in for JMH has measured in the last job, in order. */
  String measured() throws IOException {
    return read("measured").strip();
  }

  String inOrigin(String... words) throws IOException {
    return new TestRepository(folder.resolve("origin")).git(words);
  }
}
