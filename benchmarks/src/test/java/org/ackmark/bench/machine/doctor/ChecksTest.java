package org.ackmark.bench.machine.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.machine.CannedTree;
import org.ackmark.bench.machine.DirectoryException.Reason;
import org.ackmark.bench.machine.IdleWatch;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Finding.Severity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChecksTest {
  /** Fewer findings mean that two checks have one id, and one has replaced the other. */
  static final int CHECKS = 39;

  @TempDir Path root;

  /**
   * Omits the findings about the test's own JVM: it runs with {@code -ea}, perhaps with an agent.
   */
  private static String ids(Diagnosis diagnosis, Severity severity) {
    return diagnosis.of(severity).stream()
        .map(Finding::id)
        .filter(id -> !id.equals("D30") && !id.equals("D31"))
        .collect(Collectors.joining(" "));
  }

  private static Finding finding(Diagnosis diagnosis, String id) {
    return diagnosis.findings().stream().filter(f -> f.id().equals(id)).findFirst().orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "ext4-virtio, /no/such, D08 D15 D17",
    "xfs-nvme, /mnt/fast disk, D13 D14 D22 D23 D24 D28 D29",
    "ext4-dmcrypt, /no/such, D09 D12 D13 D15 D18",
    "md-raid1, /no/such, D13",
    "overlay, /no/such, D05 D11 D22 D23",
    "loop, /mnt/image, D07",
    "btrfs-mapper, /no/such, D12 D13",
    "ext4-defaults, /no/such, D09 D10 D14",
    "nvme-multipath, /no/such, ''",
    "dm-multipath, /no/such, ''",
  })
  void shouldWarnOfTheProblemsOfARecordedMachine(String tree, String path, String warnings) {
    Diagnosis diagnosis = Doctor.diagnose(Subjects.of(tree, path, root, Subjects.GOOD));
    assertEquals(warnings, ids(diagnosis, Severity.WARNING));
    assertEquals("", ids(diagnosis, Severity.REFUSAL));
  }

  @Test
  void shouldRefuseMemoryAndSkipTheOtherChecks() {
    Diagnosis diagnosis =
        Doctor.diagnose(Subjects.of("overlay", "/dev/shm/data", root, DirectoryTrials.NONE));
    assertEquals("D02", ids(diagnosis, Severity.REFUSAL));
    assertEquals(
        List.of("D01", "D02", "D03"), diagnosis.findings().stream().map(Finding::id).toList());
  }

  @ParameterizedTest
  @CsvSource({"MISSING, D01", "READ_ONLY, D01", "NOT_A_DIRECTORY, D01", "TOO_SMALL, D03"})
  void shouldRefuseAnUnusableDirectory(Reason reason, String id) {
    ExaminedMachine subject = Subjects.of("ext4-virtio", "/no/such", root, DirectoryTrials.NONE);
    Diagnosis diagnosis = Doctor.diagnose(Subjects.unusable(subject, reason));
    assertEquals(id, ids(diagnosis, Severity.REFUSAL));
    assertEquals("the reason", finding(diagnosis, id).evidence());
  }

  @ParameterizedTest
  @CsvSource({
    "nfs4, server:/export, D06",
    "fuse.sshfs, host:/home, D06",
    "fuseblk, /dev/sda1, D06",
    "virtiofs, share, D06",
    "ramfs, none, D02",
  })
  void shouldKnowFileSystemsByTheirType(String type, String source, String id) throws IOException {
    String line = "| 26 1 0:50 / / rw - " + type + " " + source + " rw";
    ExaminedMachine subject =
        Subjects.of(
            CannedTree.lay("proc/self/mountinfo\n" + line, root),
            "/no/such",
            Subjects.GOOD,
            Subjects.OPTIONS);
    assertTrue(finding(Doctor.diagnose(subject), id).severity() != Severity.OK);
  }

  @Test
  void shouldWarnWhenFlushesDoNotReachTheDevice() {
    DirectoryTrials lost = Subjects.trials(2_000_000, 3, 0);
    Diagnosis diagnosis = Doctor.diagnose(Subjects.of("ext4-virtio", "/no/such", root, lost));
    assertEquals(Severity.WARNING, finding(diagnosis, "D14").severity());
    assertEquals("vda: the disk counted 3 of 100 syncs", finding(diagnosis, "D14").evidence());
  }

  @ParameterizedTest
  @CsvSource({
    "ext4-virtio, counted, OK, Passed: fit",
    "ext4-virtio, uncounted, OK, no layer of ext4 on vda",
    "ext4-virtio, intercepted, REFUSED, LD_PRELOAD",
    "ext4-defaults, counted, REFUSED, Failed: not fit",
    "overlay, counted, OK, Passed: fit",
    "overlay, uncounted, INCONCLUSIVE, Inconclusive: syncs",
  })
  void shouldSayFitOnlyIfSyncsReachADisk(String tree, String syncs, ExitCode code, String words) {
    DirectoryTrials trials =
        syncs.equals("counted") ? Subjects.GOOD : Subjects.uncounted(syncs.equals("intercepted"));
    Diagnosis diagnosis = Doctor.diagnose(Subjects.of(tree, "/no/such", root, trials));
    assertEquals(code, ExitCode.of(diagnosis.verdict(), ExitCode.REFUSED));
    assertTrue(DoctorText.render(diagnosis, 500).contains(words), diagnosis.text());
  }

  @Test
  void shouldExpectNoFlushesOfADeviceWithoutVolatileCache() throws IOException {
    KernelFiles files = CannedTree.load("xfs-nvme", root);
    // With FUA, the drive has a cache and its write_cache was overridden.
    Files.writeString(root.resolve("sys/devices/pci/nvme/nvme0/nvme0n1/queue/fua"), "0");
    Diagnosis diagnosis =
        Doctor.diagnose(
            Subjects.of(files, "/mnt/fast disk", Subjects.uncounted(false), Subjects.OPTIONS));
    assertTrue(diagnosis.verdict().passed(), diagnosis.text());
    assertEquals(Severity.OK, finding(diagnosis, "D14").severity());
    assertTrue(finding(diagnosis, "D13").fix().contains("expect a flush count of zero"));
  }

  @ParameterizedTest
  @CsvSource({
    "discard, WARNING, sends discard requests to the device",
    "discard=sync, WARNING, sends discard requests to the device",
    "discard=async, OK, in the background",
    "nodiscard, OK, sends no discard requests"
  })
  void shouldTellDiscardsThatASyncWaitsForFromOthers(String option, Severity severity, String title)
      throws IOException {
    KernelFiles files = CannedTree.load("btrfs-mapper", root);
    Path mounts = root.resolve("proc/self/mountinfo");
    Files.writeString(mounts, Files.readString(mounts).replace("subvol=", option + ",subvol="));
    Diagnosis diagnosis =
        Doctor.diagnose(Subjects.of(files, "/no/such", Subjects.GOOD, Subjects.OPTIONS));
    assertEquals(severity, finding(diagnosis, "D17").severity());
    assertTrue(finding(diagnosis, "D17").title().endsWith(title), diagnosis.text());
  }

  @ParameterizedTest
  @CsvSource({"write through, false", "write back, true"})
  void shouldNotWarnOfAProtectedCache(String ofController, boolean warns) throws IOException {
    KernelFiles files = CannedTree.load("ext4-virtio", root);
    Path disk = root.resolve("sys/class/block/vda");
    Files.writeString(disk.resolve("queue/write_cache"), "write through");
    Path driver = Files.createDirectories(disk.resolve("device/scsi_disk/0:3:111:0"));
    Files.writeString(driver.resolve("cache_type"), ofController);
    Diagnosis diagnosis =
        Doctor.diagnose(Subjects.of(files, "/no/such", Subjects.GOOD, Subjects.OPTIONS));
    assertEquals(warns ? "D08 D13 D14 D15 D17" : "D08 D17", ids(diagnosis, Severity.WARNING));
  }

  @ParameterizedTest
  @CsvSource({
    "0, idle, OK, md/degraded and md/sync_action",
    "1, idle, WARNING, md0 is degraded",
    "0, resync, WARNING, md0 is running a resync",
    "1, recover, WARNING, md0 is degraded and rebuilding"
  })
  void shouldNotPassAnArrayUnderRepair(
      String degraded, String action, Severity severity, String evidence) throws IOException {
    KernelFiles files = CannedTree.load("md-raid1", root);
    Files.writeString(root.resolve("sys/devices/virtual/block/md0/md/degraded"), degraded);
    Files.writeString(root.resolve("sys/devices/virtual/block/md0/md/sync_action"), action);
    Finding finding =
        finding(
            Doctor.diagnose(Subjects.of(files, "/no/such", Subjects.GOOD, Subjects.OPTIONS)),
            "D41");
    assertEquals(severity, finding.severity());
    assertEquals(evidence, finding.evidence());
  }

  @ParameterizedTest
  @CsvSource({"1, no other process uses the disk", "0, background disk activity: unknown"})
  void shouldNotCallADiskIdleThatCountsNothing(String ioStats, String title) throws IOException {
    KernelFiles files = CannedTree.load("ext4-virtio", root);
    Files.writeString(root.resolve("sys/class/block/vda/queue/iostats"), ioStats);
    IdleWatch watch =
        IdleWatch.run(
            MeasuredDirectory.of(Path.of("/no/such"), files).disks(), files, 1, Optional.empty());
    DirectoryTrials trials =
        new DirectoryTrials(
            Optional.of(watch),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            false,
            Optional.empty());
    assertEquals(
        title,
        finding(Doctor.diagnose(Subjects.of(files, "/no/such", trials, Subjects.OPTIONS)), "D16")
            .title());
  }

  @ParameterizedTest
  @CsvSource({"100000, D42", "4000000, ''"})
  void shouldRefuseAHostWithoutMemory(long kib, String refused) throws IOException {
    KernelFiles files = CannedTree.load("ext4-virtio", root);
    Files.writeString(
        root.resolve("proc/meminfo"), "MemTotal: 1073741824 kB\nMemAvailable: " + kib + " kB\n");
    Diagnosis diagnosis =
        Doctor.diagnose(Subjects.of(files, "/no/such", Subjects.GOOD, Subjects.OPTIONS));
    assertEquals(refused, ids(diagnosis, Severity.REFUSAL));
  }

  @Test
  void shouldPrintAContradictionAboutRotation() {
    Diagnosis diagnosis =
        Doctor.diagnose(Subjects.of("ext4-virtio", "/no/such", root, Subjects.GOOD));
    assertEquals(
        "fdatasync takes 120 µs, yet vda reports rotational=1",
        finding(diagnosis, "D15").evidence());
  }

  @ParameterizedTest
  @CsvSource({"10, 140, WARNING", "1, 140, OK", "4, 5, OK"})
  void shouldWarnOfAMachineThatStallsOftenAndLong(long count, long totalMs, Severity severity) {
    DirectoryTrials trials = Subjects.trials(120_000, 100, 0, count, totalMs * 1_000_000);
    Diagnosis diagnosis = Doctor.diagnose(Subjects.of("md-raid1", "/no/such", root, trials));
    assertEquals(severity, finding(diagnosis, "D39").severity());
  }

  @Test
  void shouldWarnOfASyncFasterThanAnyDevice() {
    DirectoryTrials fast = Subjects.trials(900, 100, 0);
    Diagnosis diagnosis = Doctor.diagnose(Subjects.of("md-raid1", "/no/such", root, fast));
    assertEquals("sync latency is too low for any real device", finding(diagnosis, "D15").title());
  }

  @ParameterizedTest
  @CsvSource({"3, false, OK", "12, false, WARNING", "80, false, REFUSAL", "80, true, WARNING"})
  void shouldRefuseABusyDiskUnlessAllowed(double percent, boolean allow, Severity severity) {
    ExaminedMachine subject =
        Subjects.of(
            CannedTree.load("ext4-virtio", root),
            "/no/such",
            Subjects.trials(120_000, 100, percent),
            new DoctorOptions(false, allow, 1 << 30, 0));
    assertEquals(severity, finding(Doctor.diagnose(subject), "D16").severity());
  }

  @Test
  void shouldWarnOfDirectWritesThatGoThroughThePageCache() {
    DirectoryTrials cached =
        new DirectoryTrials(
            Subjects.GOOD.watch(),
            Subjects.GOOD.flush(),
            Optional.empty(),
            Optional.empty(),
            true,
            Optional.empty());
    Diagnosis diagnosis = Doctor.diagnose(Subjects.of("nvme-multipath", "/no/such", root, cached));
    assertEquals("D19", ids(diagnosis, Severity.WARNING));
  }

  @Test
  void shouldNoteThatZeroFillingIsUselessWithCopyOnWrite() {
    Diagnosis btrfs = Doctor.diagnose(Subjects.of("btrfs-mapper", "/no/such", root, Subjects.GOOD));
    assertTrue(finding(btrfs, "D38").title().contains("zero-filling"));
  }

  @Test
  void shouldReportTheFailuresOfTheTrials() {
    DirectoryTrials trials =
        new DirectoryTrials(
            Optional.of(new IdleWatch(Optional.empty(), 0, Optional.of(7.5), 0)),
            Optional.empty(),
            Optional.empty(),
            Optional.of("open: Invalid argument"),
            false,
            Optional.of("fdatasync: Input/output error"));
    Diagnosis diagnosis = Doctor.diagnose(Subjects.of("md-raid1", "/no/such", root, trials));
    assertEquals("D13 D19 D26", ids(diagnosis, Severity.WARNING));
    assertEquals("D14", ids(diagnosis, Severity.REFUSAL));
    assertEquals("fdatasync: Input/output error", finding(diagnosis, "D14").evidence());
  }

  @Test
  void shouldRunEveryCheckWithoutKernelFiles() throws IOException {
    ExaminedMachine subject =
        Subjects.of(
            CannedTree.lay("proc/", root), "/no/such", DirectoryTrials.NONE, Subjects.OPTIONS);
    Diagnosis diagnosis = Doctor.diagnose(subject);
    assertEquals(CHECKS, diagnosis.findings().size());
    assertEquals(CHECKS, diagnosis.findings().stream().map(Finding::id).distinct().count());
    assertEquals("D11 D40", ids(diagnosis, Severity.WARNING));
  }

  @Test
  void shouldRefuseOnWarningsWhenStrict() {
    ExaminedMachine subject =
        Subjects.of(
            CannedTree.load("ext4-virtio", root),
            "/no/such",
            Subjects.GOOD,
            new DoctorOptions(true, false, 1 << 30, 0));
    assertTrue(Doctor.diagnose(subject).refused());
  }
}
