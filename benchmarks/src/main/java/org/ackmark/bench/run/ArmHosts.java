package org.ackmark.bench.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.ZipFile;
import org.ackmark.bench.engine.ArmHost;
import org.ackmark.bench.engine.HostMain;
import org.ackmark.bench.engine.PlannedObservation;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.Heap;
import org.ackmark.bench.measure.WarmWorkers;
import org.ackmark.bench.measure.Worker;
import org.ackmark.bench.process.BuildStep;
import org.ackmark.bench.process.Checkout;
import org.ackmark.bench.process.ClassPath;
import org.ackmark.bench.session.RunConsole;
import org.ackmark.bench.subject.Handicap;
import org.ackmark.results.model.Arm;
import org.ackmark.results.model.Run;

/**
 * Manages the worker JVMs of a benchmark run. A worker is a child process that runs JMH.
 *
 * <p>Each build under test has its own worker, which forks a new JVM for every measurement.
 *
 * <p>Measurements that may reuse a JVM ({@link JvmReuse}) need no fork. They run directly in
 * workers from a separate pool, which is the build's own if builds are compared.
 */
final class ArmHosts implements AutoCloseable {
  private final Map<String, ArmHost> hosts = new HashMap<>(); // by arm; null for the only one
  private final Map<String, WarmWorkers> kept = new HashMap<>(); // by arm; may be empty
  private final List<Arm> arms = new ArrayList<>();

  private final WarmWorkers reused;
  private final JvmReuse reuse;

  private ArmHosts(JvmReuse reuse) {
    this.reuse = reuse;

    this.reused =
        reuse.rehearsalNs() > 0
            ? WarmWorkers.compilingEagerly(HostMain.class, reuse.heap().oneOf(reuse.liveJvms()))
            : new WarmWorkers(HostMain.class, reuse.heap().oneOf(1));
  }

  /**
   * Finds or compiles the builds. Their JVMs start with the first request.
   *
   * @throws UsageException if one of them has another {@link BuildProtocol}
   */
  static ArmHosts of(RunPlan plan, RunConsole console) throws IOException, InterruptedException {
    Optional<LogBuilds> logs = plan.builds();
    ArmHosts all = new ArmHosts(plan.reuse());
    Heap heap = plan.reuse().heap().oneOf(plan.arms().size());
    Map<String, ArmBuild> builds = new HashMap<>(); // by jar or reference; null for this one
    for (RunArm arm : plan.arms()) {
      String against = arm.against();
      if (!builds.containsKey(against)) {
        builds.put(against, against == null ? ArmBuild.own() : ArmBuild.of(against, console));
      }
      ArmBuild build = builds.get(against);
      List<String> jvmArguments = new ArrayList<>();
      arm.handicap().map(Handicap::jvmArgument).ifPresent(jvmArguments::add);
      boolean base = arm.role() != Arm.Role.CANDIDATE;
      if (base && logs.isPresent()) {
        jvmArguments.add(ClassPath.argument(logs.get().pluginsOfBase()));
      }
      all.hosts.put(
          arm.name(),
          new ArmHost(new Worker(build.classPath(), HostMain.class), jvmArguments, heap));
      if (plan.question().blocksPerJvm() > 1) {
        all.kept.put(
            arm.name(), WarmWorkers.ofBuild(build.classPath(), HostMain.class, heap, jvmArguments));
      }
      String handicap = arm.handicap().map(Handicap::text).orElse(null);
      all.arms.add(
          logs.map(both -> base ? both.base() : both.candidate())
              .map(log -> new Arm(arm.name(), arm.role(), log.title(), handicap, log.git()))
              .orElse(new Arm(arm.name(), arm.role(), build.title(), handicap, build.git())));
    }
    if (plan.arms().isEmpty()) {
      all.hosts.put(null, new ArmHost(Worker.of(HostMain.class), List.of(), heap));
    }
    return all;
  }

  /**
   * Checks that the jars and commits of the arms exist, but builds nothing.
   *
   * @throws UsageException if one does not
   */
  static void requireBuilds(List<RunArm> arms) {
    arms.stream()
        .map(RunArm::against)
        .filter(Objects::nonNull)
        .distinct()
        .forEach(ArmBuild::require);
  }

  static String title(Run.Git git) {
    return git.commit() + (git.dirty() ? " with changes" : "");
  }

  /**
   * Returns whether a jar is a build of Ackmark, of any version.
   *
   * @throws UsageException if it is no jar
   */
  static boolean isAckmark(Path jar) {
    try (ZipFile classes = new ZipFile(jar.toFile())) {
      return classes.getEntry("org/ackmark/bench/cli/Ackmark.class") != null;
    } catch (IOException e) {
      throw new UsageException(jar + " can't be read as a jar: " + e.getMessage(), e);
    }
  }

  List<Arm> arms() {
    return List.copyOf(arms);
  }

  JvmReuse reuse() {
    return reuse;
  }

  ArmHost of(PlannedObservation subject) throws IOException {
    WarmWorkers ofArm = kept.get(subject.arm());
    if (ofArm != null) {
      return ArmHost.of(ofArm.of(subject.log(), subject.point().id()));
    }
    return reuse.includes(subject.point())
        ? ArmHost.of(reused.of(subject.log(), reuse.jvm(subject.point())))
        : hosts.get(subject.arm());
  }

  /** Ends the JVMs that the arms have kept. Their next block gets new ones. */
  void renewArms() throws IOException {
    for (WarmWorkers ofArm : kept.values()) {
      ofArm.close();
    }
  }

  void endBlock() throws IOException {
    if (!reuse.acrossBlocks()) {
      reused.close();
    }
  }

  @Override
  public void close() throws IOException {
    try (reused) {
      renewArms();
      for (ArmHost host : hosts.values()) {
        host.worker().close();
      }
    }
  }

  /**
   * A build of this program to measure. The source of a git reference is unpacked below the
   * checkout's {@code benchmarks/target/arms} and built by its own launcher, once for each commit.
   *
   * @param title name of the build, for people
   * @param git its commit; null if that is not known
   */
  private record ArmBuild(String title, Run.Git git, String classPath) {
    private static final Path ARMS = Path.of("benchmarks", "target", "arms");
    private static final Path JAR = Path.of("benchmarks", "target", "launcher", "ackmark.jar");
    private static final int SHORT_HASH = 12;

    static ArmBuild own() {
      Run.Git git = Checkout.git();
      return new ArmBuild(
          git == null ? Checkout.version() : ArmHosts.title(git),
          git,
          System.getProperty("java.class.path"));
    }

    /**
     * Returns the build in a jar or of a git reference. Building the latter may take minutes.
     *
     * @throws UsageException if there is no such build, or it can't be compiled
     */
    static ArmBuild of(String jarOrRef, RunConsole console)
        throws IOException, InterruptedException {
      if (jarOrRef.endsWith(".jar")) {
        return ofJar(Path.of(jarOrRef));
      }
      Path checkout = checkout(jarOrRef);
      String commit = commit(jarOrRef);
      Path folder = checkout.resolve(ARMS).resolve(commit.substring(0, SHORT_HASH));
      Path jar = folder.resolve(JAR);
      if (!Files.exists(jar)) {
        console
            .notes()
            .println("building " + jarOrRef + " (" + commit.substring(0, SHORT_HASH) + ")…");
        unpack(checkout, commit, folder);
        build(jarOrRef, folder);
      }
      return of(commit, new Run.Git(commit, false), jar);
    }

    static void require(String jarOrRef) {
      if (jarOrRef.endsWith(".jar")) {
        ofJar(Path.of(jarOrRef));
      } else {
        checkout(jarOrRef);
        commit(jarOrRef);
      }
    }

    private static Path checkout(String ref) {
      return Checkout.root()
          .orElseThrow(() ->
              new UsageException(
                  "'%s' is not a jar, and there is no checkout of Ackmark in which to look it up; for a commit of your own log, add --log-path and --build"
                      .formatted(ref)));
    }

    private static String commit(String ref) {
      return Checkout.commit(ref)
          .orElseThrow(() ->
              new UsageException("'%s' is neither a jar nor a known git commit".formatted(ref)));
    }

    private static ArmBuild ofJar(Path jar) {
      if (!Files.isRegularFile(jar)) {
        throw new UsageException(jar + ": no such jar");
      }
      return of(jar.getFileName().toString(), null, jar.toAbsolutePath());
    }

    private static ArmBuild of(String title, Run.Git git, Path jar) {
      BuildProtocol.requireSame(title, jar);
      return new ArmBuild(title, git, jar.toString());
    }

    private static void unpack(Path checkout, String commit, Path folder)
        throws IOException, InterruptedException {
      Files.createDirectories(folder);
      Path archive = folder.resolve("source.tar");
      BuildStep.run(checkout, "git", "archive", "--format=tar", "-o", archive.toString(), commit);
      BuildStep.run(folder, "tar", "-xf", archive.toString());
      Files.delete(archive);
    }

    private static void build(String ref, Path folder) throws IOException, InterruptedException {
      Path launcher = folder.resolve("ackmark");
      if (!Files.isExecutable(launcher)) {
        throw new UsageException("'" + ref + "' can't be built: it has no launcher 'ackmark'");
      }
      BuildStep.run(folder, launcher.toString(), "--version");
      if (!Files.exists(folder.resolve(JAR))) {
        throw new UsageException("'" + ref + "' was built, but did not create " + JAR);
      }
    }
  }
}
