package org.ackmark.bench.machine;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.ackmark.bench.process.Tool;
import org.ackmark.results.judge.verdict.Gap;

/** Follows a sync into ZFS, which shows neither its settings nor its disks in the mount table. */
final class ZfsDataset {
  static final String TYPE = "zfs";

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Every measurement examines its directory, and should not start programs for that. */
  private static final Map<List<String>, String> ANSWERS = new ConcurrentHashMap<>();

  private ZfsDataset() {}

  static SyncPath follow(String dataset, MountLayers mounts) {
    String pool = dataset.split("[/@]", -1)[0];
    return follow(
        dataset,
        output("zfs", "get", "-H", "-o", "value", "--", "sync", dataset),
        output("zpool", "list", "-vHPL", "--", pool),
        mounts);
  }

  /** Follows a sync, given the property {@code sync} and the pool's listing, which may be empty. */
  static SyncPath follow(String dataset, String sync, String listing, MountLayers mounts) {
    if (sync.equals("disabled")) {
      return SyncPath.droppedBy(
          TYPE,
          "the ZFS dataset " + dataset + " has sync=disabled",
          "run zfs set sync=standard " + dataset);
    }
    SyncPath hidden =
        SyncPath.lostAt(
            TYPE,
            "the settings or disks of the ZFS dataset " + dataset + " are not visible",
            "run Ackmark where the commands zfs and zpool work");
    KernelFiles files = mounts.files();
    DeviceTree tree = new DeviceTree(files);
    DeviceLayers below = new DeviceLayers(tree, mounts);
    List<SyncPath> members =
        devices(listing)
            .map(tree::bySource)
            .map(device -> device.map(at -> below.follow(at, unflushed(files))).orElse(hidden))
            .toList();
    boolean syncs = sync.equals("standard") || sync.equals("always");
    return syncs && !members.isEmpty() ? SyncPath.through(TYPE, members) : hidden;
  }

  /** Read caches and spares come last, and receive no syncs. */
  private static Stream<String> devices(String listing) {
    return listing
        .lines()
        .skip(1)
        .map(line -> line.strip().split("\\s", -1)[0])
        .takeWhile(name -> !name.matches("cache|spares?"))
        .filter(name -> name.startsWith("/"));
  }

  private static Optional<Gap> unflushed(KernelFiles files) {
    return Stream.of("zfs_nocacheflush", "zil_nocacheflush")
        .filter(name ->
            KernelFiles.flag(files.sys().resolve("module/zfs/parameters/" + name)).orElse(false))
        .findFirst()
        .map(name -> new Gap(name + " is set, so a sync flushes no cache", "set it to 0"));
  }

  private static String output(String... command) {
    try {
      List<String> words = List.of(command);
      if (!ANSWERS.containsKey(words)) {
        ANSWERS.put(words, Tool.of(words, TIMEOUT).runAsIo().strip());
      }
      return ANSWERS.get(words);
    } catch (IOException e) {
      return ""; // the disks' counters may still show where syncs end
    }
  }
}
