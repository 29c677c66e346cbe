package org.ackmark.bench.machine.doctor;

import java.util.List;
import java.util.Optional;
import org.ackmark.bench.machine.BlockDevice;
import org.ackmark.bench.machine.DirectoryException;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.SyncPath;
import org.ackmark.results.model.environment.Environment;

/**
 * The input to the {@code ackmark doctor} checks: machine details, directory details and I/O test
 * results.
 *
 * @param unusable the reason why the directory can't be used; empty if it is usable
 * @param availableBytes the memory that is left; {@link Long#MAX_VALUE} if unknown
 */
record ExaminedMachine(
    Environment machine,
    MeasuredDirectory directory,
    SyncPath syncPath,
    Optional<DirectoryException> unusable,
    List<String> otherRuns,
    DirectoryTrials trials,
    DoctorOptions options,
    long availableBytes) {
  /** Returns a fact about the machine; empty if the kernel does not reveal it. */
  Optional<Long> number(String fact) {
    return machine.facts().value(fact).map(Long.class::cast);
  }

  /** Returns whether that option of the file system is in force. */
  boolean mountedWith(String option) {
    return directory.options().contains(option);
  }

  List<BlockDevice> disks() {
    return directory.disks();
  }

  String diskNames() {
    return String.join(", ", disks().stream().map(BlockDevice::name).toList());
  }
}
