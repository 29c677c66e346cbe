package org.ackmark.bench.machine.doctor;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.machine.IdleWatch;
import org.ackmark.results.model.environment.NetworkInterface;

/** Notes what may affect replicas. Only a run knows its links, so it warns of those itself. */
final class NetworkChecks {
  private static final int USUAL_MTU_BYTES = 1_500;
  private static final int LOOPBACK_MTU_BYTES = 1 << 16;
  private static final String LINKS = "network interfaces";

  private NetworkChecks() {}

  private static List<NetworkInterface> physical(ExaminedMachine s) {
    return s.machine().networkInterfaces().stream().filter(NetworkInterface::physical).toList();
  }

  private static Stream<NetworkInterface> notDown(ExaminedMachine s) {
    return physical(s).stream().filter(each -> !isDown(each));
  }

  private static String names(List<NetworkInterface> interfaces) {
    return interfaces.stream().map(NetworkInterface::name).collect(Collectors.joining(", "));
  }

  private static boolean isDown(NetworkInterface each) {
    return "down".equals(each.link().state());
  }

  /** An interface that is down beside one that is up is usually just not connected. */
  static Symptom up(ExaminedMachine s) {
    List<NetworkInterface> all = physical(s);
    if (all.isEmpty()) {
      return Symptom.fine(LINKS, "no physical interface, so replicas must run on this machine");
    }
    return all.stream().allMatch(NetworkChecks::isDown)
        ? Symptom.note(
            "no network interface is up: other hosts can't be reached",
            names(all) + " down",
            "connect a network interface, unless all replicas are on this machine")
        : Symptom.fine(
            LINKS, all.stream().map(NetworkChecks::described).collect(Collectors.joining("; ")));
  }

  private static String described(NetworkInterface each) {
    return String.format(
        Locale.ROOT,
        "%s %s, driver %s, %s Mbit/s, MTU %s, %s RX and %s TX queues, %s errors, %s drops",
        each.name(),
        known(each.link().state()),
        known(each.driver()),
        known(each.speedMbps()),
        known(each.mtuBytes()),
        known(each.link().receiveQueues()),
        known(each.link().sendQueues()),
        known(each.link().errors()),
        known(each.link().drops()));
  }

  private static String known(Object value) {
    return Optional.ofNullable(value).map(Object::toString).orElse("?");
  }

  static Symptom errors(ExaminedMachine s) {
    long errors = s.trials().watch().map(IdleWatch::networkErrors).orElse(0L);
    return errors > 0
        ? Symptom.note(
            "network packets are being corrupted, which causes retransmissions",
            errors + " errors during the check",
            "if replicas use that link, check the cable, the port and the driver")
        : Symptom.fine("no network errors during the check", "statistics/*_errors");
  }

  static Symptom packets(ExaminedMachine s) {
    List<NetworkInterface> small =
        notDown(s).filter(it -> it.mtuBytes() != null && it.mtuBytes() < USUAL_MTU_BYTES).toList();
    long loopback = s.number("loopbackMtuBytes").orElse(0L);
    if (loopback > 0 && loopback < LOOPBACK_MTU_BYTES) {
      return Symptom.note(
          "the loopback MTU is small, which inflates latency between local processes",
          "MTU " + loopback + " on lo",
          "ip link set lo mtu 65536");
    }
    return small.isEmpty()
        ? Symptom.fine("MTU", "lo " + loopback + ", others at least 1500")
        : Symptom.note(
            "the MTU is smaller than usual, which suggests a tunnel or overlay network",
            names(small) + " MTU " + small.getFirst().mtuBytes(),
            "state the MTU when you report results for remote replicas");
  }

  static Symptom tcp(ExaminedMachine s) {
    String evidence =
        "%s, tcp_autocorking=%s, tcp_slow_start_after_idle=%s, busy_poll=%s"
            .formatted(
                fact(s, "tcpCongestionControl"),
                fact(s, "tcpAutocorking"),
                fact(s, "tcpSlowStartAfterIdle"),
                fact(s, "busyPollMicros"));
    return s.number("busyPollMicros").orElse(0L) > 0
        ? Symptom.note(
            "network busy polling is on: round trips are faster but use more CPU",
            evidence,
            "state this setting when you report results, or set sysctl net.core.busy_poll=0")
        : Symptom.fine("TCP settings", evidence);
  }

  private static String fact(ExaminedMachine s, String name) {
    return known(s.machine().facts().values().get(name));
  }
}
