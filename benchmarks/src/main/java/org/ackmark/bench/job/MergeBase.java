package org.ackmark.bench.job;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.Repository;
import org.ackmark.bench.process.ToolException;

/**
 * Finds the commit at which a pull request has left its target, so that what has happened on the
 * target since then is on neither side. It fetches what the clone lacks, and blocks meanwhile.
 */
record MergeBase(Remote origin) {
  private static final String ORIGIN = "origin/";
  private static final List<String> DEEPER = List.of("--deepen=50", "--deepen=1000", "--unshallow");

  static MergeBase in(Repository repository, Runner runner) {
    return new MergeBase(new Remote(repository, "origin", runner));
  }

  /**
   * Returns the merge base of the checkout and a target.
   *
   * @throws UsageException if there is no such target, or they share no commit
   */
  String with(String name) throws IOException {
    String base = withCommit(commit(name), name);
    Optional<String> earlier = origin.repository().find(name);
    // A job that has waited may find that its pull request was merged meanwhile.
    boolean merged = origin.repository().find("HEAD").equals(Optional.of(base));
    return merged && earlier.isPresent() ? withCommit(earlier.get(), name) : base;
  }

  private String withCommit(String target, String name) throws IOException {
    if (parents().contains(target)) {
      return target;
    }
    for (String depth : DEEPER) {
      List<String> ends = unknownHistory(target);
      if (!ends.isEmpty()) {
        try {
          origin.fetch(depth, ends);
        } catch (ToolException e) {
          throw new UsageException(
              "the clone is too shallow to show where it has left %s, and origin gives no more;"
                      .formatted(name)
                  + " check out the full history",
              e);
        }
      }
    }
    return known(target)
        .orElseThrow(() -> new UsageException("this checkout shares no commit with " + name));
  }

  /**
   * Returns the commit of a name, which origin may have to supply.
   *
   * @throws UsageException if there is none
   */
  String commit(String name) {
    Repository repository = origin.repository();
    Optional<String> local = repository.find(name);
    // A runner that keeps its clone may not have fetched the target for months.
    if (local.isPresent() && !name.startsWith(ORIGIN)) {
      return local.get();
    }
    try {
      String wanted =
          name.matches("HEAD[~^]1?") ? parents().stream().findFirst().orElse(name) : name;
      Optional<String> tip = origin.fetched(wanted.replaceFirst("^" + ORIGIN, "")).or(() -> local);
      if (tip.isEmpty()) {
        origin.fetch(wanted);
      }
      return tip.or(() -> repository.find(wanted)).orElseGet(() -> repository.commit("FETCH_HEAD"));
    } catch (IOException e) {
      local.ifPresent(_ ->
          origin
              .runner()
              .say("origin can't be reached, so the clone's %s is used".formatted(name)));
      return local.orElseThrow(() ->
          new UsageException(
              "the clone has no commit %s, and can't fetch it; check the name, and the access to origin"
                  .formatted(name),
              e));
    }
  }

  /** Reads the commit itself, because a shallow clone hides its parents. */
  private List<String> parents() throws IOException {
    return origin
        .repository()
        .run("cat-file", "commit", "HEAD")
        .lines()
        .takeWhile(line -> !line.isEmpty())
        .filter(line -> line.startsWith("parent "))
        .map(line -> line.substring("parent ".length()))
        .toList();
  }

  private Optional<String> known(String target) {
    return origin.repository().ask("merge-base", "HEAD", target);
  }

  /** Returns where a shallow clone cuts off a line of history that may hide a later merge base. */
  private List<String> unknownHistory(String target) throws IOException {
    Optional<String> known = known(target);
    if (!origin.repository().isShallow() || known.equals(Optional.of(target))) {
      return List.of();
    }
    List<String> words = new ArrayList<>(List.of("rev-list", "--max-parents=0", "HEAD", target));
    known.ifPresent(it -> words.add("^" + it));
    return origin.repository().run(words.toArray(String[]::new)).lines().toList();
  }
}
