package org.ackmark.bench.replicas.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.replicas.spec.Login;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeAddressTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "ssh took the second address, 192.0.2.2 2001:db8::2, 2001:db8::2, 2001:db8::2",
    "address translation, 198.51.100.2, 192.0.2.2, 198.51.100.2",
    "only a jump host knows the name, '', 192.0.2.2, 192.0.2.2",
    "a forwarded port of this machine, 127.0.0.1, 192.0.2.2, 192.0.2.2",
    "a tunnel that ends on the host, 192.0.2.2, 127.0.0.1, 192.0.2.2",
    "only such a tunnel knows the name, '', 127.0.0.1,",
    "the same with IPv6, '', ::1,",
    "this machine, 127.0.0.1, 127.0.0.1, 127.0.0.1",
    "sshd has no socket, 192.0.2.2, UNKNOWN, 192.0.2.2",
    "nothing is known, '', UNKNOWN,"
  })
  void shouldNotCallAnAddressThatLeadsElsewhere(
      String when, String named, String arrived, String called) {
    List<InetAddress> addresses =
        Stream.of(named.split(" "))
            .filter(it -> !it.isEmpty())
            .map(InetAddress::ofLiteral)
            .toList();
    assertEquals(
        Optional.ofNullable(called).map(InetAddress::ofLiteral),
        NodeAddress.choose(addresses, "192.0.2.1 50000 " + arrived + " 22"),
        when);
  }

  @Test
  void shouldRefuseADataAddressThatIsNotOfOneHost() {
    for (Login login : Login.parseAll("a=0.0.0.0,b=[::],c=224.0.0.1")) {
      assertThrows(UsageException.class, () -> NodeAddress.given(login));
    }
    assertEquals(
        Optional.of(InetAddress.ofLiteral("fd01::2")),
        NodeAddress.given(Login.parseAll("db2=[fd01::2]").getFirst()));
  }
}
