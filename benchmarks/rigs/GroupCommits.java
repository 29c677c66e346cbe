import module java.base;

import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;

/**
 * Compares the log {@code group} with a plain group commit, and with another build of itself.
 *
 * <pre>
 *   java @jvm.options -cp 'benchmarks/target/launcher/lib/*' benchmarks/rigs/GroupCommits.java DIR LOAD...
 * </pre>
 *
 * <p>DIR must not exist. A LOAD is {@code random:RATE} or {@code even:RATE} for an open loop of RATE
 * requests a second, whose response time counts from when they were due, or {@code closed:WRITERS}.
 * Each request commits 1 KiB. The logs are interleaved in one JVM, with each kind of caller. Exits
 * with 1 if {@code group} is slower: if its p50 or p99 is over 1.1 times that of the plain
 * log, or its throughput is under 0.95 times that of another log. Exits with 3 if a ratio
 * is beyond such a limit, but its 95 % interval is not; more rounds then decide.
 *
 * <p>System properties: {@code against} (the wal jar of another build), {@code variant}, {@code
 * callers}, {@code linger} (true: the plain log also waits for returning writers), and {@code
 * rounds} and {@code turnMs} (how often and how long each log is measured).
 * group_commits.py runs it on emulated disks.
 */
public final class GroupCommits {
  private static final int ROUNDS = Integer.getInteger("rounds", 8);
  private static final long TURN_NS = Long.getLong("turnMs", 1000) * 1_000_000;
  private static final int WARM_UP_ROUNDS = 2;
  private static final int COMPILING_TURNS = 3;
  private static final int COMPILING_RATE = 15_000;
  private static final int RECORD_BYTES = 1024;
  private static final int RESAMPLES = 400;
  private static final double MAX_LATENCY = 1.1;
  private static final double MIN_THROUGHPUT = 0.95;

  /** An event loop is a thread of its own, to which callbacks hand the next request. */
  enum Caller {
    PLATFORM,
    VIRTUAL,
    CALLBACKS,
    EVENT_LOOP;

    static Caller named(String name) {
      return valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    boolean blocks() {
      return this == PLATFORM || this == VIRTUAL;
    }
  }

  /** Public, like {@link GroupLog}, because another class loader implements it too. */
  public interface Log extends Closeable {
    void commit() throws IOException, InterruptedException;

    void commit(Runnable done) throws IOException;

    /** Frees the space of old records, if there are more than {@code keptRecords}. */
    default void clean(long keptRecords) throws IOException {}
  }

  /** The textbook: one thread writes and syncs whatever waits, as soon as the disk is free. */
  static final class PlainLog implements Log {
    private static final int FILE_BYTES = 32 << 20;
    private static final boolean LINGERS = Boolean.getBoolean("linger");

    private final BlockingQueue<Runnable> waiting = new LinkedBlockingQueue<>();
    private final FileChannel file;
    private final Thread committer;

    PlainLog(Path path) throws IOException {
      file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      while (file.size() < FILE_BYTES) { // page by page, or a small write would dirty a large folio
        file.write(ByteBuffer.allocate(4096), file.size());
      }
      file.force(true);
      committer = start(false, this::work);
    }

    private void work() throws IOException {
      ByteBuffer bytes = ByteBuffer.allocateDirect(FILE_BYTES / 2);
      List<Runnable> group = new ArrayList<>();
      try {
        for (long offset = 0; ; group.clear()) {
          group.add(waiting.take());
          waiting.drainTo(group, bytes.capacity() / RECORD_BYTES - 1);
          offset += file.write(bytes.clear().limit(group.size() * RECORD_BYTES), offset);
          offset %= FILE_BYTES / 2;
          long startNs = System.nanoTime();
          file.force(false);
          long syncNs = System.nanoTime() - startNs;
          int writers = group.size() + waiting.size();
          group.forEach(Runnable::run);
          for (long endNs = System.nanoTime() + syncNs / 3; LINGERS && waiting.size() < writers && System.nanoTime() < endNs; ) {
            Thread.onSpinWait();
          }
        }
      } catch (InterruptedException closed) {
        file.close();
      }
    }

    @Override
    public void commit() throws InterruptedException {
      CountDownLatch synced = new CountDownLatch(1);
      waiting.add(synced::countDown);
      synced.await();
    }

    @Override
    public void commit(Runnable done) {
      waiting.add(done);
    }

    @Override
    public void close() {
      committer.interrupt();
    }
  }

  /** Ackmark's log. Its spares are prepared, because the plain log does not grow either. */
  public static final class GroupLog implements Log {
    private final Wal wal;
    private final byte[] record = new byte[RECORD_BYTES];

    public GroupLog(Path directory) throws IOException {
      Variant variant = Variant.labelled(System.getProperty("variant", "group")).orElseThrow();
      WalOptions options = WalOptions.of(variant).withSegmentBytes(16 << 20);
      wal = Wal.open(directory, options.withPreallocation(Preallocation.PREPARED, 4));
    }

    @Override
    public void commit() throws IOException, InterruptedException {
      wal.commit(wal.append(ByteBuffer.wrap(record)));
    }

    @Override
    public void commit(Runnable done) throws IOException {
      wal.commit(
          wal.append(ByteBuffer.wrap(record)),
          (_, failure) -> {
            if (failure != null) {
              throw new UncheckedIOException(failure);
            }
            done.run();
          });
    }

    @Override
    public void clean(long keptRecords) throws IOException {
      if (wal.durableLsn() - wal.firstLsn() > keptRecords) {
        wal.truncateBefore(wal.durableLsn());
      }
    }

    @Override
    public void close() throws IOException {
      wal.close();
    }
  }

  /** Loads a build of the library, and a {@link GroupLog} of its own, so that no two share code. */
  static final class Build extends URLClassLoader {
    Build(URL jar) {
      super(new URL[] {jar}, GroupCommits.class.getClassLoader());
    }

    Log open(Path directory) throws ReflectiveOperationException {
      return (Log) loadClass(GroupLog.class.getName()).getConstructor(Path.class).newInstance(directory);
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      Class<?> loaded = findLoadedClass(name);
      if (loaded != null) {
        return loaded;
      }
      if (!name.equals(GroupLog.class.getName())) {
        return name.startsWith("org.ackmark.") ? findClass(name) : super.loadClass(name, resolve);
      }
      try (InputStream in = getParent().getResourceAsStream(name + ".class")) {
        byte[] code = in.readAllBytes();
        return defineClass(name, code, 0, code.length);
      } catch (IOException e) {
        throw new ClassNotFoundException(name, e);
      }
    }
  }

  /** One log's turn: the response times of an open loop, or the commits a second of a closed one. */
  interface Turn {
    long[] run(Log log, int round) throws Exception;
  }

  interface Job {
    void run() throws Exception;
  }

  public static void main(String[] words) throws Exception {
    Thread.setDefaultUncaughtExceptionHandler((_, e) -> {
      e.printStackTrace();
      Runtime.getRuntime().halt(2);
    });
    Path directory = Files.createDirectory(Path.of(words[0]));
    List<Build> builds = new ArrayList<>(List.of(new Build(Wal.class.getProtectionDomain().getCodeSource().getLocation())));
    if (System.getProperty("against") != null) {
      builds.add(new Build(Path.of(System.getProperty("against")).toRealPath().toUri().toURL()));
    }
    String[] callers = System.getProperty("callers", "platform,virtual,callbacks,event-loop").split(",");
    for (String caller : callers) { // at a low rate, the JIT compiler would work beside every turn
      for (Log log : open(directory, builds)) {
        for (int turn = 0; turn < COMPILING_TURNS; turn++) {
          openLoop(log, Caller.named(caller), arrivalsNs("random", COMPILING_RATE, turn));
          log.clean(0);
        }
        log.close();
      }
    }
    Set<Verdict> verdicts = EnumSet.noneOf(Verdict.class);
    for (String load : List.of(words).subList(1, words.length)) {
      for (String caller : callers) {
        List<Log> logs = open(directory, builds);
        System.out.printf("%-12s %-10s", load, caller);
        verdicts.add(compare(logs, load.split(":"), Caller.named(caller)));
        for (Log log : logs) {
          log.close();
        }
      }
    }
    System.exit(verdicts.contains(Verdict.SLOWER) ? 1 : verdicts.contains(Verdict.INCONCLUSIVE) ? 3 : 0);
  }

  /** Returns the plain log, this build's, and perhaps the other build's. */
  private static List<Log> open(Path directory, List<Build> builds) throws Exception {
    List<Log> logs = new ArrayList<>(List.of(new PlainLog(directory.resolve("plain"))));
    for (Build build : builds) {
      logs.add(build.open(directory.resolve("log" + logs.size())));
    }
    return logs;
  }

  private static Verdict compare(List<Log> logs, String[] load, Caller caller) throws Exception {
    int size = Integer.parseInt(load[1]);
    SortedSet<Verdict> verdicts = new TreeSet<>();
    if (load[0].equals("closed")) {
      long[][][] turns = interleave(logs, (log, _) -> closedLoop(log, caller, size));
      System.out.printf(" %,9d/s", percentile(turns[1], IntStream.range(0, ROUNDS).toArray(), 50));
      verdicts.add(printRatio("of plain", turns[1], turns[0], 50).atLeast(MIN_THROUGHPUT));
      if (logs.size() == 3) {
        verdicts.add(printRatio("of the other", turns[1], turns[2], 50).atLeast(MIN_THROUGHPUT));
      }
    } else {
      long[][][] turns = interleave(logs, (log, round) -> openLoop(log, caller, arrivalsNs(load[0], size, round)));
      for (int percent : new int[] {50, 99}) {
        System.out.printf(" p%d %5.2f ms", percent, percentile(turns[1], IntStream.range(0, ROUNDS).toArray(), percent) / 1e6);
        verdicts.add(printRatio("of plain", turns[1], turns[0], percent).atMost(MAX_LATENCY));
        if (logs.size() == 3) {
          printRatio("the other", turns[2], turns[0], percent);
        }
      }
    }
    System.out.println(verdicts.last() == Verdict.PASSED ? "" : " " + verdicts.last());
    return verdicts.last();
  }

  private static long[][][] interleave(List<Log> logs, Turn turn) throws Exception {
    long[][][] turns = new long[logs.size()][ROUNDS][];
    for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
      for (int i = 0; i < logs.size(); i++) {
        int log = Math.floorMod(round + i, logs.size());
        turns[log][Math.max(round, 0)] = turn.run(logs.get(log), round);
        logs.get(log).clean(0);
        Thread.sleep(50); // the deleted segments' work must not fall into the next turn
      }
    }
    return turns;
  }

  enum Verdict {
    PASSED,
    INCONCLUSIVE,
    SLOWER
  }

  record Ratio(double estimate, double low, double high) {
    Verdict atMost(double limit) {
      return estimate <= limit ? Verdict.PASSED : low <= limit ? Verdict.INCONCLUSIVE : Verdict.SLOWER;
    }

    Verdict atLeast(double limit) {
      return new Ratio(-estimate, -high, -low).atMost(-limit);
    }
  }

  /** Prints the ratio of a percentile over all turns, with a 95 % interval from resampled rounds. */
  private static Ratio printRatio(String name, long[][] turns, long[][] others, int percent) {
    ToDoubleFunction<int[]> ratio = rounds -> (double) percentile(turns, rounds, percent) / percentile(others, rounds, percent);
    SplittableRandom random = new SplittableRandom(1);
    double[] resampled = Stream.generate(() -> random.ints(ROUNDS, 0, ROUNDS).toArray()).limit(RESAMPLES).mapToDouble(ratio).sorted().toArray();
    double estimate = ratio.applyAsDouble(IntStream.range(0, ROUNDS).toArray());
    Ratio found = new Ratio(estimate, resampled[RESAMPLES / 40], resampled[RESAMPLES - 1 - RESAMPLES / 40]);
    System.out.printf("  %s %.2f (%.2f-%.2f)", name, estimate, found.low, found.high);
    return found;
  }

  private static long percentile(long[][] turns, int[] rounds, int percent) {
    long[] sorted = IntStream.of(rounds).mapToObj(round -> turns[round]).flatMapToLong(LongStream::of).sorted().toArray();
    return sorted[(int) ((long) sorted.length * percent / 100)];
  }

  /** All logs of a round get the same arrivals. */
  private static long[] arrivalsNs(String kind, int perSecond, int round) {
    SplittableRandom random = new SplittableRandom(round);
    DoubleSupplier gap =
        switch (kind) {
          case "random" -> random::nextExponential;
          case "even" -> () -> 1;
          default -> throw new IllegalArgumentException("load=" + kind);
        };
    return LongStream.iterate(0, ns -> ns < TURN_NS, ns -> ns + (long) (gap.getAsDouble() * 1e9 / perSecond)).toArray();
  }

  private static long[] openLoop(Log log, Caller caller, long[] arrivalsNs) throws Exception {
    long[] responseNs = new long[arrivalsNs.length];
    CountDownLatch answered = new CountDownLatch(arrivalsNs.length);
    try (ExecutorService threads =
        switch (caller) {
          case PLATFORM -> Executors.newCachedThreadPool();
          case VIRTUAL -> Executors.newVirtualThreadPerTaskExecutor();
          case CALLBACKS, EVENT_LOOP -> Executors.newSingleThreadExecutor();
        }) {
      long startNs = System.nanoTime();
      for (int i = 0; i < arrivalsNs.length; i++) {
        int request = i;
        long dueNs = startNs + arrivalsNs[i];
        for (long earlyNs; (earlyNs = dueNs - System.nanoTime()) > 0; ) {
          LockSupport.parkNanos(earlyNs);
        }
        Runnable done = () -> {
          responseNs[request] = System.nanoTime() - dueNs;
          answered.countDown();
        };
        switch (caller) {
          case CALLBACKS -> log.commit(done);
          case EVENT_LOOP -> threads.execute(unchecked(() -> log.commit(() -> threads.execute(done))));
          default -> threads.execute(unchecked(() -> {
            log.commit();
            done.run();
          }));
        }
      }
      answered.await();
    }
    return responseNs;
  }

  private static long[] closedLoop(Log log, Caller caller, int writers) throws Exception {
    LongAdder commits = new LongAdder();
    AtomicBoolean over = new AtomicBoolean();
    CountDownLatch ended = new CountDownLatch(writers);
    try (ExecutorService loop = Executors.newSingleThreadExecutor()) {
      Runnable writer =
          new Runnable() {
            private final Runnable done = caller == Caller.EVENT_LOOP ? () -> loop.execute(this) : this;

            @Override
            public void run() {
              unchecked(this::write).run();
            }

            private void write() throws Exception {
              while (!over.get()) {
                commits.increment();
                if (!caller.blocks()) {
                  log.commit(done);
                  return;
                }
                log.commit();
              }
              ended.countDown();
            }
          };
      for (int i = 0; i < writers; i++) {
        start(caller != Caller.PLATFORM, writer::run);
      }
      clean(log, TURN_NS / 5); // the writers find their rhythm
      long before = commits.sum();
      long startNs = System.nanoTime();
      clean(log, TURN_NS);
      long perSecond = (commits.sum() - before) * 1_000_000_000L / (System.nanoTime() - startNs);
      over.set(true);
      ended.await();
      return new long[] {perSecond};
    }
  }

  private static void clean(Log log, long forNs) throws Exception {
    for (long endNs = System.nanoTime() + forNs; System.nanoTime() < endNs; Thread.sleep(20)) {
      log.clean(32_000);
    }
  }

  private static Thread start(boolean virtual, Job job) {
    return (virtual ? Thread.ofVirtual() : Thread.ofPlatform().daemon()).start(unchecked(job));
  }

  private static Runnable unchecked(Job job) {
    return () -> {
      try {
        job.run();
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    };
  }
}
