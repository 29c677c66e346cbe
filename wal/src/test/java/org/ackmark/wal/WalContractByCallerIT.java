package org.ackmark.wal;

import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.stream.Stream;
import org.ackmark.wal.Harness.Home;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The contract of a log holds when its tests run on other than the usual threads. */
@ParameterizedClass(name = "{0} {1} {2}")
@MethodSource("logs")
class WalContractByCallerIT extends WalContract {
  @Parameter(2)
  Caller caller;

  @RegisterExtension final Extension onCaller = Caller.runningTests(() -> caller);

  static Stream<Arguments> logs() {
    return Caller.ofOtherThreads()
        .flatMap(caller -> Harness.withFile().map(variant -> arguments(variant, Home.SIM, caller)));
  }
}
