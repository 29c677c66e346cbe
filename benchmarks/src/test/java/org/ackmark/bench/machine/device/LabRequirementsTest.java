package org.ackmark.bench.machine.device;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class LabRequirementsTest {
  @Test
  void shouldSayInOneSentenceWhatIsMissing() {
    assertEquals(Optional.empty(), LabRequirements.sentence(List.of()));
    assertEquals(
        Optional.of("crash tests on real file systems need /dev/fuse, mkfs.xfs and mkfs.btrfs"),
        LabRequirements.sentence(List.of("/dev/fuse", "mkfs.xfs", "mkfs.btrfs")));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void shouldNotTakeOneDeviceForAnother() {
    Path nothing = Path.of("/dev/null");

    assertTrue(LabRequirements.isDevice(nothing, 1 << 8 | 3));
    assertFalse(LabRequirements.isDevice(nothing, 10 << 8 | 229));
    assertFalse(LabRequirements.isDevice(Path.of("/dev/none-such"), 1 << 8 | 3));
  }
}
