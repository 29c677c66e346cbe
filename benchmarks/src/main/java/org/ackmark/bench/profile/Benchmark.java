package org.ackmark.bench.profile;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.input.Label;
import org.ackmark.bench.replicas.spec.Protocol;
import org.ackmark.results.model.ThreadKind;

/**
 * The operation, such as a commit, that a workload in a benchmark profile measures. The operation
 * determines which YAML keys the workload may use.
 */
public enum Benchmark implements Label {
  /** Appends a record and waits until it is acknowledged. */
  COMMIT,
  /** Appends records without waiting for their acknowledgements. */
  APPEND,
  STORE_PUT,
  STORE_GET,
  /** Reads 100 entries from a random key on. */
  STORE_SCAN,
  /** Gets and puts in a fixed proportion. */
  STORE_MIX,
  /** Opens a log of a given size after a crash. */
  RECOVERY,
  /** Writes a snapshot of a store with a given number of keys. */
  SNAPSHOT,
  /** Opens a store with a given number of keys, and measures its memory. */
  STORE_REOPEN;

  /** Returns whether a key of the workload applies to this benchmark. */
  public boolean reads(String key) {
    return switch (key) {
      case "benchmark", "variants" -> true;
      case "threadKind" -> hasWriters();
      case "thirdParty" -> this != SNAPSHOT;

      case "sync" -> replicates() && usesStore();
      case "reads", "hedging" -> this == STORE_GET || this == STORE_MIX;
      default ->
          Parameter.of(this).stream().anyMatch(each -> each.key().equals(key))
              || ReplicationReader.ALL_KEYS.contains(key) && replicates();
    };
  }

  /** Returns whether it runs on any key-value store. */
  public boolean usesStore() {
    return EnumSet.of(STORE_PUT, STORE_GET, STORE_SCAN, STORE_MIX, STORE_REOPEN).contains(this);
  }

  private boolean replicates() {
    return this == COMMIT || this == STORE_PUT || this == STORE_GET || this == STORE_MIX;
  }

  boolean hasWriters() {
    return !needsFiles();
  }

  public boolean writesLog() {
    return this == COMMIT || this == APPEND || this == STORE_PUT || this == STORE_MIX;
  }

  public boolean needsFiles() {
    return this == RECOVERY || this == SNAPSHOT || this == STORE_REOPEN;
  }

  public List<Protocol> protocols() {
    return this == COMMIT ? List.of(Protocol.LOG) : List.of(Protocol.values());
  }

  public List<ThreadKind> threadKinds() {
    return switch (this) {
      case COMMIT -> List.of(ThreadKind.values());
      case STORE_PUT -> List.of(ThreadKind.PLATFORM, ThreadKind.VIRTUAL, ThreadKind.CALLBACKS);
      default -> List.of(ThreadKind.PLATFORM, ThreadKind.VIRTUAL);
    };
  }

  public static Optional<Benchmark> labelled(String label) {
    return Arrays.stream(values()).filter(b -> b.label().equals(label)).findFirst();
  }
}
