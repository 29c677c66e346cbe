package org.ackmark.bench.machine;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.model.environment.Cgroup;

/**
 * Locates this process's cgroup directories and reads their resource limits. For each controller,
 * the process's own cgroup comes first, followed by its ancestors (cgroups(7)). Supports cgroup v2
 * (kernel: Documentation/admin-guide/cgroup-v2.rst) and v1 (admin-guide/cgroup-v1).
 */
record CgroupDirectories(Map<String, List<Path>> byController) {
  private static final String UNIFIED = "";

  /** Version 1 expresses "no limit" as the largest multiple of the page size. */
  private static final long NO_LIMIT_BYTES = 1L << 60;

  static CgroupDirectories read(KernelFiles files) {
    MountTable mounts = MountTable.read(files);
    Map<String, List<Path>> folders = new HashMap<>();
    for (String line : KernelFiles.lines(files.proc().resolve("self/cgroup"))) {
      String[] parts = line.split(":", 3); // hierarchy:controllers:path
      if (parts.length == 3) {
        for (String controller : parts[1].split(",", -1)) {
          mount(mounts, controller)
              .flatMap(m -> files.locate(m.point()).map(p -> chain(p, m, parts[2])))
              .ifPresent(chain -> folders.put(controller, chain));
        }
      }
    }
    return new CgroupDirectories(folders);
  }

  List<Path> unified() {
    return of(UNIFIED);
  }

  List<Path> of(String controller) {
    return byController.getOrDefault(controller, List.of());
  }

  private static Optional<Mount> mount(MountTable mounts, String controller) {
    return controller.equals(UNIFIED)
        ? mounts.ofType("cgroup2").stream().findFirst()
        : mounts.ofType("cgroup").stream()
            .filter(m -> m.options().contains(controller))
            .findFirst();
  }

  private static List<Path> chain(Path point, Mount mount, String path) {
    String inside = inside(mount.root(), path).toString();
    List<Path> chain = new ArrayList<>(List.of(point));
    for (String name : inside.split("/", -1)) {
      if (!name.isEmpty()) {
        chain.addFirst(chain.getFirst().resolve(name));
      }
    }
    return chain;
  }

  /** In a container, often only its own group is mounted, but the path is that of the host. */
  private static Path inside(String root, String path) {
    Path whole = KernelFiles.path(path);
    Path above = KernelFiles.path(root);
    Path inside = whole.startsWith(above) ? above.relativize(whole) : whole;
    return Arrays.asList(inside.toString().split("/", -1)).contains("..") ? Path.of("") : inside;
  }

  /** Returns the tightest limits of all groups. */
  Cgroup limits() {
    return new Cgroup(cpus().orElse(null), memoryBytes().orElse(null), ioLimits().toList());
  }

  Optional<Double> cpus() {
    Stream<String> unified = texts(unified(), "cpu.max");
    Stream<String> older =
        of("cpu").stream()
            .map(f -> text(f, "cpu.cfs_quota_us") + " " + text(f, "cpu.cfs_period_us"));
    return Stream.concat(unified, older).flatMap(t -> cpus(t).stream()).min(Double::compare);
  }

  /** {@code 150000 100000} stands for 1.5 CPUs; {@code max} and {@code -1} for no limit. */
  private static Optional<Double> cpus(String text) {
    String[] parts = text.split("\\s+", -1);
    long quota = KernelFiles.parse(parts[0]).orElse(-1L);
    long period = parts.length > 1 ? KernelFiles.parse(parts[1]).orElse(-1L) : -1;
    return quota > 0 && period > 0 ? Optional.of((double) quota / period) : Optional.empty();
  }

  private Optional<Long> memoryBytes() {
    return Stream.concat(
            texts(unified(), "memory.max"), texts(of("memory"), "memory.limit_in_bytes"))
        .flatMap(text -> KernelFiles.parse(text).stream())
        .filter(bytes -> bytes < NO_LIMIT_BYTES)
        .min(Long::compare);
  }

  /** Returns the limits in the format of version 2: {@code 8:0 wbps=1048576}. */
  Stream<String> ioLimits() {
    Stream<String> unified =
        unified().stream()
            .flatMap(f -> KernelFiles.lines(f.resolve("io.max")).stream())
            .map(line -> line.replaceAll(" [a-z]+=max", ""))
            .filter(line -> line.contains("="));
    return Stream.concat(unified, of("blkio").stream().flatMap(CgroupDirectories::throttles));
  }

  private static Stream<String> throttles(Path folder) {
    return Stream.of("read_bps=rbps", "write_bps=wbps", "read_iops=riops", "write_iops=wiops")
        .map(pair -> pair.split("=", -1))
        .flatMap(pair -> throttles(folder, pair[0], pair[1]));
  }

  private static Stream<String> throttles(Path folder, String file, String name) {
    return KernelFiles.lines(folder.resolve("blkio.throttle." + file + "_device")).stream()
        .map(line -> line.split("\\s+", -1))
        .filter(parts -> parts.length == 2)
        .map(parts -> parts[0] + " " + name + "=" + parts[1]);
  }

  private static Stream<String> texts(List<Path> folders, String file) {
    return folders.stream().flatMap(f -> KernelFiles.text(f.resolve(file)).stream());
  }

  private static String text(Path folder, String file) {
    return KernelFiles.text(folder.resolve(file)).orElse("-1");
  }
}
