package org.ackmark.quorum.log;

import java.io.IOException;
import org.ackmark.wal.CallerContract;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.Disk;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** A replicated log serves every caller. */
@ParameterizedClass(name = "{0} {1} n={2}")
@MethodSource("org.ackmark.quorum.log.ContractLogs#some")
class QuorumCallerContractIT extends CallerContract {
  @Parameter(2)
  int replicas;

  private final ContractLogs logs = new ContractLogs();

  @Override
  protected Wal open(Disk disk, WalOptions options) throws IOException {
    return logs.open(disk, options, replicas, home, directory);
  }

  @Override
  protected boolean listenersMayBlock() {
    return replicas != LocalLogs.MANY;
  }
}
