package org.ackmark.bench.quorum;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import org.ackmark.bench.command.AckmarkCommand;
import org.ackmark.bench.command.DirectoryOption;
import org.ackmark.bench.command.EngineOption;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.command.OptionValues;
import org.ackmark.bench.command.PlacementOptions;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.doctor.WorkDirectory;
import org.ackmark.bench.replicas.ReplicaHosts;
import org.ackmark.bench.replicas.Replicas;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.replicas.spec.Protocol;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.quorum.check.BadHistoryException;
import org.ackmark.quorum.check.History;
import org.ackmark.quorum.check.HistoryJson;
import org.ackmark.quorum.check.RegisterChecker;
import org.ackmark.quorum.check.Staleness;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Terms;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.PosixDisk;
import org.ackmark.wal.store.KeyValue;
import org.ackmark.wal.store.StoreOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "check",
    description = {
      "Test whether replicated registers are linearizable.",
      "Concurrent clients read and write keys, whose replicas are stored on this disk. The test"
          + " records the operations and checks that each key behaves like a single atomic"
          + " register. For a replicated log, the test also forces several leader failovers."
    },
    exitCodeList = {
      "0:linearizable, or the protocol does not guarantee linearizability",
      "1:the history in the file HISTORY is not linearizable",
      "3:inconclusive: no written key was read, or the leader never changed",
      "6:not linearizable, although the protocol guarantees linearizability"
    },
    footer = {
      "",
      "Example: ackmark quorum check",
      "         ackmark quorum check --replication lww-3-1-1-written --out history.json",
      "         ackmark quorum check --replication log-3-2-2-synced",
      "         ackmark quorum check --engine ratis",
      "         ackmark quorum check history.json"
    })
final class CheckCommand extends AckmarkCommand {
  private static final int DEFAULT_REPLICAS = 3;
  private static final int DEFAULT_LEADER_CHANGES = 10;
  private static final int MAX_EXPLAINED = 3;
  private static final double NS_PER_SECOND = 1e9;

  @Mixin private DirectoryOption directory;
  @Mixin private EngineOption engine;
  @Mixin private PlacementOptions places = new PlacementOptions(1);

  @Parameters(
      arity = "0..1",
      paramLabel = "HISTORY",
      description = "Check the operation history in this JSON file instead of running clients.")
  private Path file;

  @Option(
      names = "--replication",
      description =
          "Replication to test, as PROTOCOL-N-R-W-LEVEL (default: abd-3-2-2-synced). PROTOCOL is"
              + " abd, lww, log, ratis or etcd, and LEVEL is the acknowledgement level. If this"
              + " option is omitted, --engine sets the protocol, --processes, --namespaces, --ssh"
              + " or --hosts sets N, and R and W are majorities.")
  private String replication;

  @Option(
      names = "--variant",
      defaultValue = "group",
      description = "Log variant that each replica uses (default: ${DEFAULT-VALUE}).")
  private Variant variant;

  @Option(
      names = "--operations",
      defaultValue = "200000",
      description = "Number of reads and writes (default: ${DEFAULT-VALUE}).")
  private long operations;

  @Option(
      names = "--clients",
      defaultValue = "16",
      description = "Number of concurrent clients (default: ${DEFAULT-VALUE}).")
  private int clients;

  @Option(
      names = "--keys",
      defaultValue = "10",
      description = "Number of registers that the clients share (default: ${DEFAULT-VALUE}).")
  private int keys;

  @Option(
      names = "--leader-changes",
      description =
          "Number of leader failovers during the test (default: 10); 0 for none. Applies only to a"
              + " replicated log whose replicas all run in this process, and connects them by"
              + " queues instead of TCP.")
  private Integer leaderChanges;

  @Option(names = "--seed", description = "Seed for the clients' random choices.")
  private Long seed;

  @Option(
      names = "--out",
      description =
          "Write the operation history to this file, as JSON that the Porcupine checker can also"
              + " read.")
  private Path out;

  private boolean lacksFailover;

  @Override
  protected ExitCode run() throws IOException, InterruptedException {
    return file == null ? check() : ExitCode.of(report(read()), ExitCode.NOT_MET);
  }

  private History read() throws IOException {
    try {
      return HistoryJson.read(file);
    } catch (BadHistoryException e) {
      throw new UsageException(e.getMessage(), e);
    }
  }

  private ExitCode check() throws IOException, InterruptedException {
    Replication asked = replication();
    WalOptions options = WalOptions.of(variant);
    RecordedClients workload = workload();
    try (WorkDirectory work = WorkDirectory.claim(directory.path());
        var _ = places.source().start(terminal.err());
        ReplicaHosts hosts = ReplicaHosts.of(places.hosts(), work.path())) {
      terminal.err().print(hosts.text());
      History history = history(asked, options, workload, work.folder("check"));
      if (out != null) {
        HistoryJson.write(history, out);
      }
      Verdict verdict = report(history);
      if (asked.linearizable()) {
        return ExitCode.of(verdict, ExitCode.DATA_LOST);
      }
      terminal.out().println("(" + asked.label() + " does not guarantee linearizability.)");
      return ExitCode.of(verdict, ExitCode.OK);
    } catch (FailoverStore.HistoryLostException e) {
      terminal.error(e.getMessage());
      return ExitCode.DATA_LOST;
    }
  }

  private History history(
      Replication asked, WalOptions options, RecordedClients workload, Path folder)
      throws IOException, InterruptedException {
    int changes = leaderChanges(asked);
    if (changes == 0) {
      try (Replicas replicas =
              new Replicas(asked, options, folder, PosixDisk::new, places.hosts().orElse(null));
          KeyValue store = replicas.store(StoreOptions.MANUAL)) {
        return history(asked, workload, store);
      }
    }
    long each = operations / (changes + 1) + 1;
    try (FailoverStore store = new FailoverStore(asked, options, folder, PosixDisk::new, each)) {
      try {
        History history = history(asked, workload, store);
        terminal.out().printf(Locale.ROOT, "%,d leader changes%n", store.changes());
        lacksFailover = store.changes() == 0;
        return history;
      } catch (IOException e) {
        throw store.failure().orElse(e); // the client's own error does not name the cause
      }
    }
  }

  /** Returns the number of failovers. Only an in-process replicated log supports them. */
  private int leaderChanges(Replication asked) {
    boolean possible =
        asked.protocol() == Protocol.LOG
            && asked.placement() == Placement.ONE_PROCESS
            && asked.quorum().n() > 1;
    if (leaderChanges == null) {
      return possible ? DEFAULT_LEADER_CHANGES : 0;
    }
    if (leaderChanges < 0 || (leaderChanges > 0 && !possible)) {
      String why =
          possible
              ? "must be 0 or more"
              : "leader changes require a replicated log with several replicas in this process,"
                  + " such as --replication log-3-2-2-synced";
      throw new UsageException("--leader-changes " + leaderChanges + ": " + why);
    }
    return leaderChanges;
  }

  private History history(Replication asked, RecordedClients workload, KeyValue store)
      throws IOException, InterruptedException {
    long startNs = System.nanoTime();
    History history = workload.on(store);
    double seconds = (System.nanoTime() - startNs) / NS_PER_SECOND;
    String log = asked.onEngine() ? asked.label() : asked.label() + ", " + variant.label();
    int size = history.size();
    print(
        String.format(
            Locale.ROOT,
            "%s: %,d operations in %.1f s, %,.0f per second (seed %d)%n",
            log,
            size,
            seconds,
            size / seconds,
            workload.seed()));
    return history;
  }

  private Verdict report(History history) {
    long startNs = System.nanoTime();
    var checked = new RegisterChecker().check(history);
    double seconds = (System.nanoTime() - startNs) / NS_PER_SECOND;
    String tried =
        String.format(
            Locale.ROOT,
            "%,d operations on %,d keys, checked in %.2f s",
            checked.operations(),
            checked.keys(),
            seconds);
    Staleness staleness = Staleness.of(history);
    Verdict verdict =
        checked.linearizable()
            ? HistoryEvidence.judged(history, staleness, lacksFailover, "linearizable: " + tried)
            : new Verdict.Failed("NOT linearizable: " + tried);
    if (verdict instanceof Verdict.NotJudged) {
      String sentence = Terms.cell(Terms.INCONCLUSIVE) + ": " + verdict.sentence();
      terminal.style().wrapped(sentence, 2).forEach(terminal.out()::println);
      return verdict;
    }
    terminal.out().println(verdict.sentence());
    checked.violations().stream().limit(MAX_EXPLAINED).forEach(terminal.out()::println);
    terminal.out().println(terminal.style().shown(stale(staleness)));
    return verdict;
  }

  private static String stale(Staleness staleness) {
    if (staleness.stale() == 0) {
      return String.format(Locale.ROOT, "none of %,d reads stale", staleness.reads());
    }
    return String.format(
        Locale.ROOT,
        "%,d of %,d reads stale (%.1f %%), at most %,d writes behind; median staleness %s",
        staleness.stale(),
        staleness.reads(),
        100.0 * staleness.stale() / staleness.reads(),
        staleness.readsByVersionsBehind().lastKey(),
        Quantities.time(staleness.outdatedForNs(50).orElseThrow()));
  }

  private Replication replication() {
    String label = replication == null ? defaultReplication() : replication;
    boolean failsOver = // a failover cuts the leader off, which only the queues can do
        label.startsWith(Protocol.LOG.label())
            && places.placement() == Placement.DEFAULT
            && !places.link().emulated()
            && !Objects.equals(leaderChanges, 0);
    Placement unnamed = failsOver ? Placement.ONE_PROCESS : places.placement();
    Replication asked =
        OptionValues.read("--replication", label, it -> Replication.parse(it, unnamed))
            .orElseThrow(() -> new UsageException("--replication none: there is nothing to check"));
    if (engine.protocol().filter(named -> named != asked.protocol()).isPresent()) {
      throw new UsageException(
          "--engine and --replication "
              + asked.label()
              + " name different protocols: omit one of the options");
    }
    return places.placed(asked, "--replication " + label);
  }

  private String defaultReplication() {
    int n = places.replicas().orElse(DEFAULT_REPLICAS);
    int majority = n / 2 + 1;
    String protocol = engine.protocol().orElse(Protocol.ABD).label();
    return "%s-%s-%s-%s-synced".formatted(protocol, n, majority, majority);
  }

  private RecordedClients workload() {
    OptionValues.positive("--operations", operations);
    OptionValues.positive("--clients", clients);
    OptionValues.positive("--keys", keys);
    long chosen = seed == null ? SessionOptions.newSeed() : seed;
    return new RecordedClients(clients, keys, operations, 50, chosen);
  }
}
