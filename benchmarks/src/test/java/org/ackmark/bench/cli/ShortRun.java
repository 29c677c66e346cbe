package org.ackmark.bench.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.bench.command.CommandLines;
import org.ackmark.bench.command.Terminal;
import org.ackmark.bench.process.OwnLogSource;
import org.ackmark.bench.run.DiskFolder;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** A measuring command with some features, in a form that is short and suits a busy machine. */
record ShortRun(String command, Set<Feature> features) {
  /** A new constant is paired with every command, and with every other feature. */
  enum Feature {
    REPLICATED("--quorum=3/2/2"),
    OWN_LOG("--log-path=FOLDER/own"),
    STORE("--store"),
    BACKGROUND("--background=bytes=1MiB period=250ms");

    private final String option;

    Feature(String option) {
      this.option = option;
    }
  }

  /** Lends Ackmark's store to the example log. */
  private static final String OWN_STORE =
      """
      import java.util.*;
      import java.util.concurrent.CompletionStage;
      import org.ackmark.wal.*;
      import org.ackmark.wal.io.*;
      import org.ackmark.wal.spi.*;
      import org.ackmark.wal.store.*;

      record Store(LogStore below) implements ForeignStore {
        public Versioned read(Bytes key) throws IOException { return below.read(key); }
        public List<Entry> scan(Bytes from, Bytes to, int limit) { return List.of(); }
        public boolean write(Batch batch) { return writeAsync(batch).toCompletableFuture().join(); }
        public CompletionStage<Boolean> writeAsync(Batch batch) { return below.writeAsync(batch); }
        public long puts() { return below.visibleLsn(); }
        public long nativeBytes() { return 0; }
        public void close() throws IOException { below.close(); }
      }

      record Stores(String settings, String differences) implements StoreProvider {
        public ForeignStore open(Path folder) throws IOException {
          LogOpener log = LogOpener.of(WalOptions.of(Variant.GROUP).withSegmentBytes(1 << 20));
          return new Store(LogStore.open(new PosixDisk(folder), log, StoreOptions.MANUAL));
        }
      }

      public final class MyLog implements LogProvider {
        public Optional<StoreProvider> store() { return Optional.of(new Stores("none", "None.")); }
      """;

  /**
   * Returns runs with all possible pairs, for each command that has the options of all features.
   */
  static List<ShortRun> allPairs() {
    CommandLine root =
        new CommandLines(Ackmark.class, new Terminal(System.out, System.err, List.of())).create();
    Stream<ShortRun> all = measuring(root).map(command -> new ShortRun(command, Set.of()));
    for (Feature feature : Feature.values()) {
      all = all.flatMap(run -> Stream.of(run, run.with(feature)));
    }
    return CoveringArray.of(
        all.filter(ShortRun::isPossible).toList(), ShortRun::values, ShortRun::cost);
  }

  private static Stream<String> measuring(CommandLine line) {
    CommandSpec command = line.getCommandSpec();
    return Stream.of(Feature.values())
            .allMatch(it -> command.findOption(it.option.replaceFirst("=.*", "")) != null)
        ? Stream.of(command.qualifiedName().replaceFirst("^ackmark ", ""))
        : line.getSubcommands().values().stream().flatMap(ShortRun::measuring);
  }

  private ShortRun with(Feature feature) {
    Set<Feature> more = EnumSet.of(feature);
    more.addAll(features);
    return new ShortRun(command, more);
  }

  private boolean isPossible() {
    return has(Feature.REPLICATED) ? !has(Feature.OWN_LOG) : !command.startsWith("quorum");
  }

  private List<String> values() {
    return Stream.concat(
            Stream.of(command), Stream.of(Feature.values()).map(it -> it + "=" + has(it)))
        .toList();
  }

  /** Returns its rough share of the time. */
  int cost() {
    int loads = (command.equals("tune") ? 7 : 1) + (!has(Feature.BACKGROUND) ? 0 : syncs() ? 1 : 6);
    boolean crashesLog = command.equals("tune") && !has(Feature.STORE) && !has(Feature.OWN_LOG);
    return 3 + loads * (has(Feature.REPLICATED) ? 2 : 1) + (crashesLog ? 2 : 0);
  }

  boolean has(Feature feature) {
    return features.contains(feature);
  }

  /** On a busy disk, an open load that waits for syncs would now and then miss its rate. */
  boolean syncs() {
    return command.endsWith("run");
  }

  String variant() {
    return has(Feature.OWN_LOG) ? "my-log" : syncs() ? "group" : "buffered";
  }

  /** Writes the files that the command needs, and returns its arguments. */
  List<String> prepare(DiskFolder folder) throws IOException {
    String brief =
        switch (command) {
          case "run", "quorum run" -> "FOLDER/tiny.yaml -p powerCuts=200ms";
          case "load" -> "--slo=max<1h --rate=20/s --time=250ms --arrival=constant --warm-up=100ms";
          case "tune" -> "--slo=p99<1h --rate=1200/s --time=7m --survive=process";
          default -> throw new AssertionError("add the options of a short run of " + command);
        };
    List<String> words = new ArrayList<>(List.of((command + " " + brief).split(" ")));
    words.addAll(
        List.of(
            "--json",
            "--seed=1",
            "--allow-busy",
            "--dir=FOLDER/data",
            "--out=FOLDER/out",
            "--variant=" + variant()));
    features.forEach(feature -> words.add(feature.option));
    folder.profile("group", "- {benchmark: commit, threadKind: callbacks, writers: 4}");

    if (command.equals("load") && has(Feature.BACKGROUND)) {
      words.addAll(List.of("--record-sizes=100B:3,4KiB:1", "--background-dir=FOLDER/second"));
    }
    if (has(Feature.OWN_LOG)) {
      ownLog().compile(folder.path().resolve("own"));
    } else if (command.equals("tune")) {
      words.add("--current=variant=buffered segmentBytes=8388608");
    } else if (command.equals("load")) {
      words.addAll(List.of("-p", "log.segmentBytes=1MiB"));
      words.addAll(has(Feature.REPLICATED) ? List.of("--level=written") : List.of());
    }
    return words.stream().map(word -> word.replace("FOLDER", folder.path().toString())).toList();
  }

  private OwnLogSource ownLog() throws IOException {
    OwnLogSource log =
        OwnLogSource.template()
            .with("public final class MyLog implements LogProvider {", OWN_STORE);
    if (has(Feature.STORE)) { // so that the bare log is not measured in its place
      log = log.with("return ++appended;", "throw new IOException();");
    }
    return syncs()
        ? log
        : log.with("POWER_LOSS", "PROCESS_CRASH")
            .with("GROUP", "BUFFERED")
            .with("attempt(() -> file.getFD().sync());", "");
  }

  @Override
  public String toString() {
    return command + " " + features;
  }
}
