package org.ackmark.quorum.log;

import java.io.IOException;
import java.util.stream.Stream;
import org.ackmark.wal.Caller;
import org.ackmark.wal.Harness.Home;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalContract;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.Disk;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The contract of a log holds when its tests run on other than the usual threads. */
@ParameterizedClass(name = "{0} {1} n={2} {3}")
@MethodSource("logs")
class QuorumContractByCallerIT extends WalContract {
  @Parameter(2)
  int replicas;

  @Parameter(3)
  Caller caller;

  @RegisterExtension final Extension onCaller = Caller.runningTests(() -> caller);

  private final ContractLogs logs = new ContractLogs();

  static Stream<Arguments> logs() {
    return Caller.ofOtherThreads().map(each -> Arguments.of(Variant.GROUP, Home.SIM, 3, each));
  }

  @Override
  protected Wal open(Disk disk, WalOptions options) throws IOException {
    return logs.open(disk, options, replicas, home, directory);
  }
}
