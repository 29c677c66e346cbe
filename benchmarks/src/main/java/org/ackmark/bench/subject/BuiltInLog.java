package org.ackmark.bench.subject;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.ackmark.bench.replicas.Disks;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.crash.LossBound;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.store.json.PlainJson;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import tools.jackson.core.type.TypeReference;

/**
 * Describes a variant of Ackmark's own log, with its settings and optional replication. Immutable.
 */
record BuiltInLog(String name, WalOptions settings, Optional<Replication> replication, int shards)
    implements LogSpec {
  /** The variant has a field of its own in results, and the LSN is state, not a setting. */
  private static final List<String> NOT_KNOBS = List.of("variant", "knownDurableLsn");

  BuiltInLog {
    if (replication.filter(Replication::onEngine).isPresent()) {
      throw new IllegalArgumentException(
          "replication=%s, but Ratis and etcd have their own logs and can't use log=%s"
              .formatted(replication.get().label(), name));
    }
  }

  @Override
  public Optional<WalOptions> options() {
    return Optional.of(settings);
  }

  @Override
  public LogSpec on(Optional<Replication> other) {
    return new BuiltInLog(name, settings, other, shards);
  }

  @Override
  public LogSpec onShards(int count) {
    return new BuiltInLog(name, settings, replication, count);
  }

  @Override
  public Guarantee walGuarantee() {
    return replication.map(on -> on.guarantee(variant())).orElse(variant().guarantee());
  }

  @Override
  public LossBound lossWindow() {
    return replication.isEmpty() ? windowOfVariant() : LossBound.ANYTHING;
  }

  private LossBound windowOfVariant() {
    return variant().policy() == Variant.Policy.INTERVAL
        ? LossBound.of(settings.lagNs(), settings.lagBytes())
        : LossBound.ANYTHING;
  }

  @Override
  public Level level() {
    return replication.map(on -> on.quorum().level()).orElse(variant().level());
  }

  @Override
  public boolean syncs() {
    Variant.Policy policy = variant().policy();
    return policy != Variant.Policy.NONE && policy != Variant.Policy.NEVER;
  }

  @Override
  public boolean hasFiles() {
    return fileMethod().isPresent();
  }

  @Override
  public Parameters knobs() {
    Map<String, Object> all =
        PlainJson.MAPPER.convertValue(settings, new TypeReference<TreeMap<String, Object>>() {});
    all.replace("groupDelayNs", WalOptions.AUTO_DELAY, "auto");
    all.put(CrashedLog.POLICY, variant().policy().name());
    return Parameters.of(all).without(NOT_KNOBS);
  }

  /** Only the settings of the interval affect the loss: other logs sync each commit, or never. */
  @Override
  public Optional<CrashedLog> crashedLog() {
    LossBound window = windowOfVariant();
    Parameters knobs =
        !window.isLimited()
            ? Parameters.none()
            : Parameters.of(
                Map.of(
                    "intervalNs", settings.intervalNs(),
                    "lagNs", settings.lagNs(),
                    "lagBytes", settings.lagBytes()));
    return Optional.of(
        new CrashedLog(
            variant().label(),
            LogSpec.inResults(variant().guarantee()),
            knobs,
            CodeVersion.ofLog(),
            window.nsOrNull(),
            window.bytesOrNull(),
            null));
  }

  @Override
  public Wal open(Path folder, Disks disks) throws IOException {
    if (replication.isPresent()) {
      throw new IllegalStateException(
          "log=" + label() + " is replicated and must be opened through its replicas");
    }
    return Wal.open(disks.in(folder), settings);
  }

  private Variant variant() {
    return settings.variant();
  }
}
