package org.ackmark.bench.engine;

import java.io.IOException;
import java.util.Optional;
import org.ackmark.bench.machine.PageCache;
import org.ackmark.bench.measure.Worker;
import org.ackmark.bench.measure.open.OpenLoad;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.model.Slo;
import org.ackmark.results.store.json.PlainJson;

/**
 * An open loop, which sends at the rate that its point offers.
 *
 * @param seed the seed of the arrivals
 * @param slo decides which slow commits are examined; empty if there is no objective
 * @param capacityPerSecond stored with the observation; 0 if it was not measured
 * @param mayRepeat whether the window is measured again if the system took memory away in it
 * @param settles whether whole windows extend the warm-up of a fresh JVM while it still compiles
 * @param leadsIn whether a JVM that has run such a load needs only {@link LoadMain#LEAD_IN}
 * @param endsJvm whether the worker ends with the window
 */
public record RateLoop(
    long seed,
    Optional<Slo> slo,
    long capacityPerSecond,
    boolean mayRepeat,
    boolean settles,
    boolean leadsIn,
    boolean endsJvm)
    implements Loop {
  @Override
  public Attempt measure(ReadyWindow ready) throws IOException, InterruptedException {
    LogSpec log = ready.window().point().log();
    if (ready.newFiles()) {
      // Direct writes would free the cache during the load. So may the system, if it reclaims the
      // many spares of replicas.
      if (log.fileMethod().filter(it -> it.direct() || log.replicas() > 1).isPresent()) {
        var _ = PageCache.evict(ready.folder());
      }
      ready.settle(); // waits for deletions and new segments
    }
    LoadResult result = call(ready);
    if (endsJvm) { // before the disk settles, because that frees the files which it still holds
      ready.window().jvm().worker().close();
    }
    result = result.with(ready.examined(result.trial()));
    ready.settle();
    return new LoadMetrics(
        ready.window().subject(), ready.log(), slo, capacityPerSecond, ready.startedAt(), result);
  }

  private LoadResult call(ReadyWindow ready) throws IOException, InterruptedException {
    Window window = ready.window();
    Point point = window.point();
    OpenLoad.Offer offer =
        new OpenLoad.Offer(
            point.threadKind(),
            point.writers(),
            point.offer().arrival(),
            point.offer().perSecond(),
            seed,
            point.scenario().bursts());
    LoadMain.Request request =
        new LoadMain.Request(
            ready.assignment(/* stored= */ true),
            offer,
            point.benchmark().usesStore(),
            window.lengthNs(),
            window.room().likelyBytes() / point.log().shards(),
            ready.newFiles(),
            mayRepeat,
            settles,
            leadsIn);
    int windows = 1 + (mayRepeat ? 1 : 0) + (leadsIn ? LoadMain.MAX_SETTLING_WINDOWS : 0);
    long loadNs = windows * (window.lengthNs() + offer.drainNs(window.lengthNs()));
    Worker.Answer answer =
        window
            .jvm()
            .call(
                request,
                request.assignment().log(),
                window.rules().warmUp().maxNs(point.log(), true) + loadNs);
    return answer.failure() == null
        ? PlainJson.MAPPER.treeToValue(answer.result(), LoadResult.class)
        : LoadResult.failed(answer.failure());
  }
}
