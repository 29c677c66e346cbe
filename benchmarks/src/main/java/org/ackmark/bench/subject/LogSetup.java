package org.ackmark.bench.subject;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.ackmark.bench.process.Folders;
import org.ackmark.bench.replicas.Hosts;
import org.ackmark.bench.replicas.Placement;
import org.ackmark.bench.replicas.Replicas;
import org.ackmark.bench.replicas.Replication;
import org.ackmark.results.Cost;
import org.ackmark.results.Guarantee;
import org.ackmark.results.Parameters;
import org.ackmark.results.answer.Rivals;
import org.ackmark.wal.Level;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.spi.LogProvider;

/**
 * A log to measure, alone or on several replicas, and its files in the measured directory.
 * Immutable.
 *
 * @param variant the variant of each log, with its settings
 * @param replication empty for a single log
 * @param foreign the provider of a foreign log; empty for a variant
 */
public record LogSetup(
    VariantSetup variant, Optional<Replication> replication, Optional<LogProvider> foreign) {
  /** The variant is a field of its own, and the other is a state of the log, not a setting. */
  private static final List<String> NOT_KNOBS = List.of("variant", "knownDurableLsn");

  private static final JsonMapper JSON = new JsonMapper();

  /** Returns a name such as {@code group}, or {@code group log-3-2-2-synced-processes}. */
  public String label() {
    return variant.label() + replication.map(on -> " " + on.label()).orElse("");
  }

  public WalOptions options() {
    return variant.options();
  }

  /** Returns what an acknowledged record survives if the crash hits all replicas at once. */
  public Guarantee guarantee() {
    org.ackmark.wal.Guarantee promised =
        foreign
            .map(LogProvider::guarantee)
            .or(() -> replication.map(on -> on.guarantee(variant.variant())))
            .orElse(variant.variant().guarantee());
    return Guarantee.valueOf(promised.name());
  }

  public Level level() {
    return replication.map(on -> on.quorum().level()).orElse(variant.variant().level());
  }

  /** Returns whether the log opens its files itself, so that neither they nor writes are known. */
  public boolean hasOwnFiles() {
    return foreign.isPresent() || variant.isRatis();
  }

  /** Returns the settings that took effect; of a foreign log, what its provider says. */
  public Parameters knobs(WalOptions options) {
    if (foreign.isPresent()) {
      Map<String, Object> said = new TreeMap<>(Map.of(Rivals.RIVAL, !foreign.get().isControl()));
      foreign.get().version().ifPresent(text -> said.put(Rivals.VERSION, text));
      foreign.get().settings().ifPresent(text -> said.put(Rivals.SETTINGS, text));
      foreign.get().adapterWork().ifPresent(text -> said.put(Rivals.ADAPTER_WORK, text));
      return Parameters.of(said);
    }
    return hasOwnFiles()
        ? Parameters.none()
        : Parameters.of(JSON.convertValue(options, new TypeReference<TreeMap<String, Object>>() {}))
            .without(NOT_KNOBS);
  }

  /**
   * Leaves out what was not counted: Ratis and foreign logs count no writes. For a foreign log that
   * counts no syncs, the flushes that reached the device stand in: they show whether it syncs.
   *
   * @param flushesPerCommit null if they are not known
   */
  public Cost known(Cost cost, boolean counted, Double flushesPerCommit) {
    if (counted && !hasOwnFiles()) {
      return cost;
    }
    Double syncs = counted ? cost.syncsPerCommit() : null;
    if (foreign.isPresent() && (syncs == null || syncs == 0)) {
      syncs = flushesPerCommit;
    }
    return Cost.counted(cost.commits(), cost.commitsPerSecond(), syncs);
  }

  /** Returns how the log's bytes become durable; empty if there is no file or it is not known. */
  public Optional<FileMethod> fileMethod() {
    return hasOwnFiles() ? Optional.empty() : Optional.ofNullable(variant.variant().fileMethod());
  }

  /** Returns the number of replicas; 1 for a single log. */
  public int replicas() {
    return replication.map(on -> on.quorum().n()).orElse(1);
  }

  private int replicasHere() {
    return replication.filter(on -> on.placement() == Placement.HOSTS).isPresent() ? 1 : replicas();
  }

  private boolean recycles() {
    return fileMethod().isPresent() && options().preallocation() == Preallocation.RECYCLED;
  }

  /** Returns the name of a folder shared by logs that can recycle each other's files. */
  public String folderName() {
    String kind = recycles() ? "recycled-" + options().segmentBytes() : "fresh";
    return replication.isPresent() ? kind + "-replicas" : kind;
  }

  /** Returns the disk space in bytes that is needed here if each log writes {@code logBytes}. */
  public long neededBytes(long logBytes) {
    if (fileMethod().isPresent()) {
      return replicasHere() * SegmentStock.bytes(options(), logBytes);
    }
    long paddingBytes = foreign.isPresent() ? logBytes / 4 : 0; // of files that it makes beforehand
    return hasOwnFiles() ? replicasHere() * (logBytes + paddingBytes) : 0;
  }

  /**
   * Prepares a folder for a new log of up to {@code logBytes}. Deletes everything in it but
   * segments that can be recycled, adds the missing ones, and reads them into the page cache unless
   * the log bypasses it. Returns the log's options with room for its spare segments.
   */
  public WalOptions prepare(Path folder, long logBytes) throws IOException {
    Path log = folder.resolve("log");
    try (var entries = Files.newDirectoryStream(folder)) {
      for (Path entry : entries) {
        if (!recycles() || !entry.equals(log)) {
          Folders.delete(entry);
        }
      }
    }
    WalOptions stocked =
        fileMethod().isPresent() ? new SegmentStock(log, options(), logBytes).options() : options();
    if (recycles()) {
      List<Path> logs =
          replication.isPresent() ? Replicas.folders(log, replicasHere()) : List.of(log);
      for (Path each : logs) {
        SegmentStock stock = new SegmentStock(each, options(), logBytes);
        stock.prepare();
        if (!options().variant().fileMethod().direct()) {
          stock.warmCache();
        }
      }
    }
    return stocked;
  }

  /**
   * Returns what a JVM needs to know to open the log. Hosts are null if the replicas run on this
   * machine, and {@code run} is null if no histograms are to be written there.
   */
  public MeasuredLog measured(
      WalOptions options, Path folder, int recordBytes, Hosts hosts, Path run, String histogram) {
    return new MeasuredLog(
        options,
        foreign.map(LogProvider::name).orElse(null),
        folder.toString(),
        recordBytes,
        replication.orElse(null),
        hosts,
        run == null ? null : run.toAbsolutePath().toString(),
        histogram);
  }
}
