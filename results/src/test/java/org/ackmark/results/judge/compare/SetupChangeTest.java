package org.ackmark.results.judge.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Samples;
import org.ackmark.results.model.environment.Environment;
import org.ackmark.results.model.environment.HostLink;
import org.ackmark.results.model.environment.NetworkInterface;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SetupChangeTest {
  private static final HostLink LINK =
      new HostLink(nic("eth0", 1500), nic("eth0", 1500), 400_000, 100 << 20, false);

  private static NetworkInterface nic(String name, int mtuBytes) {
    return new NetworkInterface(name, true, null, null, null, mtuBytes, null);
  }

  private static Environment over(HostLink link) {
    return Samples.environment().with(Map.of("cyrene", Samples.environment().withLink(link)));
  }

  private static Environment allowed(long threads) {
    return Samples.environment().withFacts(Parameters.of(Map.of("allowedThreads", threads)));
  }

  private static String change(Environment before, Environment after) {
    assertEquals(before.fingerprint(), after.fingerprint()); // so that baselines go on
    return SetupChange.sentence("then", before, after).orElse("").replaceFirst(".*?: ", "");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "eth0 | 1500 | 700 | 80 | false | ''",
        "eth0 | 1500 | 400 | 20 | true | ''",
        "eth0 | 1500 | 400 | 20 | false | followers.cyrene.link.bandwidth from 100 MiB/s to 20"
            + " MiB/s",
        "eth0 | 1500 | 400 | 900 | true | followers.cyrene.link.bandwidth from 100 MiB/s to at"
            + " least 900 MiB/s",
        "eth0 | 1500 | 3000 | 100 | false | followers.cyrene.link.roundTrip from 400 µs to 3.00 ms",
        "eth1 | 9000 | 400 | 100 | false | followers.cyrene.link.interfaces from eth0 (MTU 1500) -"
            + " eth0 (MTU 1500) to eth0 (MTU 1500) - eth1 (MTU 9000)"
      })
  void shouldTellAnotherNetworkFromNoise(
      String name, int mtuBytes, long us, long mib, boolean atLeast, String expected) {
    HostLink now = new HostLink(LINK.leader(), nic(name, mtuBytes), us * 1000, mib << 20, atLeast);
    assertEquals(expected, change(over(LINK), over(now)));
  }

  @Test
  void shouldNotMissPinning() {
    assertEquals("allowedCpus from all to 8", change(allowed(48), allowed(8)));
  }

  @Test
  void shouldNotSeeAChangeInWhatAnOlderRunLacks() {
    assertEquals("", change(over(null), over(LINK)));
    assertEquals("", change(Samples.environment(), allowed(8)));
  }
}
