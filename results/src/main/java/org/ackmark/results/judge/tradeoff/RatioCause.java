package org.ackmark.results.judge.tradeoff;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.ackmark.results.model.Limit;

/** Says what a ratio between quorums has measured, so that nobody takes it for their own cost. */
public final class RatioCause {

  private RatioCause() {}

  /** Returns a clause that ends the ratio's sentence; empty if these rows need none. */
  public static String of(List<Tradeoff> replicated) {
    List<String> shared =
        replicated.stream().map(Tradeoff::sharing).flatMap(Optional::stream).distinct().toList();
    if (!shared.isEmpty()) {
      return "; the replicas are limited by sharing %s, so try separate hosts (--ssh)"
          .formatted(String.join(" and ", shared));
    }
    return replicated.stream()
        .map(Tradeoff::limit)
        .filter(Objects::nonNull)
        .filter(it ->
            it.host() != null
                || it.causes().contains(Limit.Cause.NETWORK)
                || it.cause() == Limit.Cause.LINK_BANDWIDTH)
        .findFirst()
        .map(it -> "; the replicas are limited by " + words(it))
        .orElse("");
  }

  /** The legend says which link it is. */
  private static String words(Limit limit) {
    return limit.cause() == Limit.Cause.LINK_BANDWIDTH ? limit.cause().words() : limit.words();
  }
}
