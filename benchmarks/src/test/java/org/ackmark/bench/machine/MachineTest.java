package org.ackmark.bench.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.model.environment.Cgroup;
import org.ackmark.results.model.environment.Environment;
import org.ackmark.results.model.environment.NetworkInterface;
import org.ackmark.results.model.environment.NetworkLink;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineTest {
  @TempDir Path root;

  private Environment machine(String tree) {
    return machine(CannedTree.load(tree, root));
  }

  private static Environment machine(KernelFiles files) {
    return EnvironmentReader.read(files, List.of(), Instant.EPOCH);
  }

  private static Optional<Object> fact(Environment machine, String name) {
    return machine.facts().value(name);
  }

  @Test
  void shouldReadAVirtualMachine() {
    Environment machine = machine("ext4-virtio");
    assertEquals("AMD EPYC", machine.cpu().model());
    assertEquals(2, machine.cpu().threads());
    assertEquals(1, machine.cpu().cores());
    assertEquals(4890.85, machine.cpu().bogomips());
    assertEquals(24_684_096L * 1024, machine.memory().totalBytes());
    assertEquals("6.18.44", machine.kernel().release());
    assertEquals("virtual machine (QEMU)", machine.kernel().virtualization());
    assertEquals(0.39, machine.kernel().loadAverage());
    assertEquals(Optional.of(1L), fact(machine, "numaNodes"));
    assertEquals(Optional.of("cubic"), fact(machine, "tcpCongestionControl"));
    assertEquals(Optional.of(1L), fact(machine, "tcpAutocorking"));
    assertEquals(Optional.empty(), fact(machine, "tcpSlowStartAfterIdle"));
    assertEquals(Optional.of(0L), fact(machine, "busyPollMicros"));
    assertEquals(Optional.of(65_536L), fact(machine, "loopbackMtuBytes"));
    assertEquals(new Cgroup(null, null, List.of()), machine.cgroup());
    assertEquals(
        List.of(
            new NetworkInterface(
                "eth0",
                true,
                "virtio_net",
                "0x1af4:0x0001",
                null,
                1500,
                new NetworkLink("up", null, 2, 1, 12L, 0L))),
        machine.networkInterfaces());
  }

  @Test
  void shouldReadBareMetal() {
    Environment machine = machine("xfs-nvme");
    assertEquals("none", machine.kernel().virtualization());
    assertEquals(2, machine.cpu().sockets());
    assertEquals(2, machine.cpu().cores());
    assertEquals("powersave", machine.cpu().governor());
    assertEquals(Optional.of(true), fact(machine, "turbo"));
    assertEquals(Optional.of(true), fact(machine, "onBattery"));
  }

  @Test
  void shouldTakeTheTightestLimitOfTheGroupsAbove() {
    assertEquals(
        new Cgroup(1.5, 2_147_483_648L, List.of("259:0 wbps=104857600")),
        machine("xfs-nvme").cgroup());
  }

  @Test
  void shouldReadControlGroupsOfVersionOne() {
    assertEquals(
        new Cgroup(0.5, 536_870_912L, List.of("8:0 wbps=1048576")), machine("overlay").cgroup());
  }

  @Test
  void shouldNameAnArmProcessorByItsNumbers() throws Exception {
    KernelFiles files =
        CannedTree.lay(
            """
            proc/cpuinfo
            | processor	: 0
            | CPU implementer	: 0x41
            | CPU part	: 0xd40
            sys/class/dmi/id/sys_vendor
            | Amazon EC2
            sys/class/dmi/id/product_name
            | m7g.metal
            """,
            root);
    assertEquals("ARM 0x41 0xd40", machine(files).cpu().model());
    assertNull(machine(files).kernel().virtualization());

    Files.writeString(root.resolve("sys/class/dmi/id/product_name"), "m7g.large");
    assertEquals(
        "virtual machine (Amazon EC2 m7g.large)", machine(files).kernel().virtualization());
  }

  @Test
  void shouldOmitFactsOfMissingFiles() {
    Environment nothing =
        EnvironmentReader.read(
            KernelFiles.under(root.resolve("none")), List.of(Path.of("/no/such")), Instant.EPOCH);
    assertEquals("unknown", nothing.kernel().release());
    assertNull(nothing.kernel().virtualization());
    assertNull(nothing.cpu().sockets());
    assertEquals(Optional.empty(), fact(nothing, "turbo"));
    assertNotNull(nothing.fingerprint());
  }

  @Test
  void shouldReadTheMachineThatRunsThis() {
    assumeTrue(Files.isReadable(Path.of("/proc/stat")), "SKIPPED: there is no /proc");
    Environment machine = machine(KernelFiles.live());
    assertTrue(machine.memory().totalBytes() > 0);
    assertTrue(machine.jdk().assertionsEnabled(), "tests run with -ea");
    assertTrue(CpuTime.read(KernelFiles.live()).isPresent());
  }

  @Test
  void shouldReadMoreThanTheFirstDigitOfAKernelSetting() {
    Path limit = Path.of("/proc/sys/kernel/pid_max");
    assumeTrue(Files.isReadable(limit), "SKIPPED: there is no /proc/sys");
    assertTrue(KernelFiles.number(limit).orElseThrow() > 300, "the kernel allows no less");
  }

  @Test
  void shouldComputeTheStolenShare() {
    CpuTime earlier = new CpuTime(1_000, 10, 0, 0);
    assertEquals(5.0, new CpuTime(1_200, 20, 0, 0).stealPercentSince(earlier));
    assertEquals(0.0, earlier.stealPercentSince(earlier));
  }

  @Test
  void shouldGiveNoIdleShareUntilTimeHasPassed() {
    CpuTime earlier = new CpuTime(1_000, 0, 100, 0);
    assertEquals(Optional.of(0.25), new CpuTime(1_200, 0, 150, 0).idleShareSince(earlier));
    assertEquals(Optional.empty(), earlier.idleShareSince(earlier));
  }
}
