package org.ackmark.wal.schedules;

import java.util.ArrayList;
import java.util.List;

/**
 * The threads of a scenario's rounds. They are reused, because each step takes Fray longer for
 * every thread that there ever was.
 */
final class CallerPool implements AutoCloseable {
  private final class Member {
    private final Threads.Signal signal = new Threads.Signal();
    private Threads.Work work; // null between rounds
    private final Thread thread = Threads.start("caller-" + members.size(), this::serve);

    private void serve() throws Exception {
      while (true) {
        signal.await(() -> work != null || closed);
        if (work == null) {
          return;
        }
        work.run();
        work = null;
        if (--busy == 0) {
          done.changed();
        }
      }
    }
  }

  private final List<Member> members = new ArrayList<>();
  private final List<Threads.Work> round = new ArrayList<>();
  private final Threads.Signal done = new Threads.Signal();
  private int busy;
  private boolean closed;

  /** Adds work to the next round; returns the thread that will do it. */
  Thread add(Threads.Work work) {
    if (members.size() == round.size()) {
      members.add(new Member());
    }
    round.add(work);
    return members.get(round.size() - 1).thread;
  }

  /** Lets all begin together, and returns when they have ended. */
  void runRound() {
    busy = round.size();
    for (int i = 0; i < round.size(); i++) {
      members.get(i).work = round.get(i);
    }
    members.subList(0, round.size()).forEach(member -> member.signal.changed());
    round.clear();
    done.await(() -> busy == 0);
  }

  @Override
  public void close() {
    closed = true;
    members.forEach(member -> member.signal.changed());
  }
}
