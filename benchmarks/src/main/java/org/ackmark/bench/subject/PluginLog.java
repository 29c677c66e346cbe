package org.ackmark.bench.subject;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.ackmark.bench.replicas.Disks;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.results.judge.answer.StoreRace;
import org.ackmark.results.judge.answer.ThirdPartyComparison;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.crash.LossBound;
import org.ackmark.results.model.Parameters;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.Level;
import org.ackmark.wal.Wal;
import org.ackmark.wal.spi.ForeignWal;
import org.ackmark.wal.spi.LogProvider;

/**
 * Describes a third-party log that a plugin provides. Such a log accesses its files directly,
 * rather than through Ackmark's disk layer. Immutable.
 *
 * @param missing why a compared build can't run it; empty if it can
 */
record PluginLog(LogProvider plugin, Optional<String> missing, boolean underCoreStore, int shards)
    implements LogSpec {
  @Override
  public String name() {
    return plugin.name();
  }

  @Override
  public Optional<LogProvider> provider() {
    return Optional.of(plugin);
  }

  @Override
  public LogSpec on(Optional<Replication> replication) {
    if (replication.isPresent()) {
      throw new IllegalArgumentException(
          "replication=%s, but log=%s can't be replicated"
              .formatted(replication.get().label(), name()));
    }
    return this;
  }

  @Override
  public LogSpec onShards(int count) {
    return new PluginLog(plugin, missing, underCoreStore, count);
  }

  @Override
  public Guarantee walGuarantee() {
    return plugin.guarantee();
  }

  @Override
  public LossBound lossWindow() {
    return LossBound.of(plugin.lossWindow().map(Duration::toNanos).orElse(null), null);
  }

  @Override
  public Level level() {
    return syncs() ? Level.SYNCED : Level.WRITTEN;
  }

  /** Only the guarantee is known, and a log must sync to survive a power loss. */
  @Override
  public boolean syncs() {
    return walGuarantee() == Guarantee.POWER_LOSS;
  }

  @Override
  public Parameters knobs() {
    if (missing.isPresent()) {
      return Parameters.none();
    }
    Map<String, Object> stated =
        new TreeMap<>(Map.of(ThirdPartyComparison.RIVAL, !plugin.isControl()));
    plugin.version().ifPresent(text -> stated.put(ThirdPartyComparison.VERSION, text));
    plugin.settings().ifPresent(text -> stated.put(ThirdPartyComparison.SETTINGS, text));
    plugin.adapterWork().ifPresent(text -> stated.put(ThirdPartyComparison.ADAPTER_WORK, text));
    stated.put(CrashedLog.CODE_VERSION, CodeVersion.of(plugin));
    if (!syncs()) {
      stated.put(CrashedLog.LOSS_WINDOW, lossWindow().knob());
    }
    return Parameters.of(stated);
  }

  @Override
  public Parameters storeKnobs() {
    Map<String, Object> stated = new TreeMap<>(knobs().values());
    if (underCoreStore) {
      stated.put(CrashedLog.GROWS, grows());
      return Parameters.of(stated);
    }
    stated.remove(ThirdPartyComparison.ADAPTER_WORK);
    plugin
        .store()
        .ifPresent(store -> {
          stated.put(ThirdPartyComparison.SETTINGS, store.settings());
          stated.put(StoreRace.DIFFERENCES, store.differences());
        });
    return Parameters.of(stated);
  }

  @Override
  public Optional<CrashedLog> crashedLog() {
    String codeVersion = CodeVersion.of(plugin);
    return Optional.of(
        new CrashedLog(
            name(),
            guarantee(),
            Parameters.none(),
            codeVersion,
            lossWindow().nsOrNull(),
            null,
            null));
  }

  @Override
  public Wal open(Path folder, Disks disks) throws IOException {
    return new ForeignWal(plugin, plugin.open(Files.createDirectories(folder)));
  }
}
