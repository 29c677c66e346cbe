import module java.base;

import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.PosixDisk;
import org.ackmark.wal.store.Batch;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogOpener;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;

/**
 * Compares builds of the library, which take short turns in one JVM. Each has its own class loader.
 *
 * <pre>
 *   java @jvm.options -cp 'benchmarks/target/launcher/lib/*' benchmarks/rigs/Versions.java DIR WORK BASE OTHER...
 * </pre>
 *
 * <p>DIR must not exist. BASE and OTHER are jars or directories with the classes of {@code wal}.
 * WORK is {@code recycling-N} or {@code growing-N} for a log with N records of 1 KiB in flight, or
 * {@code put}, {@code get} or {@code scan} for one thread on a store of a million keys. {@code
 * -Dvariant=NAME} chooses another log than {@code group}.
 */
public final class Versions {
  private static final long TURN_NS = 200_000_000;
  private static final int WARM_UP_TURNS = 15;
  private static final int TURNS = 31;

  @SuppressWarnings("unchecked")
  public static void main(String[] words) throws Exception {
    Path directory = Files.createDirectory(Path.of(words[0]));
    List<Callable<Double>> builds = new ArrayList<>();
    for (int i = 2; i < words.length; i++) {
      builds.add(
          (Callable<Double>)
              new Build(Path.of(words[i]))
                  .loadClass(Work.class.getName())
                  .getConstructor(Path.class, String.class)
                  .newInstance(directory.resolve("build-" + i), words[1]));
    }
    double[][] rates = new double[builds.size()][TURNS];
    for (int turn = -WARM_UP_TURNS; turn < TURNS; turn++) {
      for (int i = 0; i < builds.size(); i++) {
        int build = Math.floorMod(turn + i, builds.size());
        rates[build][Math.max(0, turn)] = builds.get(build).call();
      }
    }
    for (int i = 0; i < builds.size(); i++) {
      double[] own = rates[i];
      double[] ratios = IntStream.range(0, TURNS).mapToDouble(t -> own[t] / rates[0][t]).sorted().toArray();
      System.out.printf(
          "%s %s: %,.0f/s, %.2f of the base (quartiles %.2f to %.2f)%n",
          words[1],
          words[2 + i],
          DoubleStream.of(own).sorted().toArray()[TURNS / 2],
          ratios[TURNS / 2],
          ratios[TURNS / 4],
          ratios[3 * TURNS / 4]);
    }
  }

  /** Loads the library from one build, and {@link Work} again so that it links to that. */
  static final class Build extends URLClassLoader {
    Build(Path classes) throws IOException {
      super(new URL[] {classes.toUri().toURL()}, getPlatformClassLoader());
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      if (!name.startsWith("Versions")) {
        return super.findClass(name);
      }
      try (InputStream in = Versions.class.getResourceAsStream(name + ".class")) {
        byte[] code = in.readAllBytes();
        return defineClass(name, code, 0, code.length);
      } catch (IOException e) {
        throw new ClassNotFoundException(name, e);
      }
    }
  }

  /** A call works for one turn, and returns the operations per second. */
  public static final class Work implements Callable<Double> {
    private static final int KEYS = 1_000_000;

    private final SplittableRandom random = new SplittableRandom(1);
    private final String work;
    private final byte[] payload;
    private Wal log;
    private LogStore store;
    private int inFlight;

    public Work(Path directory, String work) throws Exception {
      this.work = work.split("-")[0];
      this.payload = new byte[work.contains("-") ? 1024 : 100];
      random.nextBytes(payload);
      WalOptions options = WalOptions.of(Variant.labelled(System.getProperty("variant", "group")).orElseThrow()).withSegmentBytes(16 << 20);
      if (work.contains("-")) {
        inFlight = Integer.parseInt(work.split("-")[1]);
        log = Wal.open(directory, options.withPreallocation(work.startsWith("growing") ? Preallocation.ZERO_FILLED : Preallocation.RECYCLED, 8));
        return;
      }
      store = LogStore.open(new PosixDisk(Files.createDirectory(directory)), LogOpener.of(options), StoreOptions.DEFAULTS);
      for (int first = 0; first < KEYS; first += 1000) {
        Batch.Builder batch = Batch.builder();
        IntStream.range(first, first + 1000).forEach(n -> batch.put(key(n), Bytes.of(payload)));
        store.write(batch.build());
      }
    }

    private static Bytes key(long n) {
      return Bytes.of(ByteBuffer.allocate(16).putLong(n * 0x9e37_79b9_7f4a_7c15L).putLong(n).array());
    }

    @Override
    public Double call() throws Exception {
      Semaphore room = new Semaphore(inFlight);
      long startNs = System.nanoTime();
      long done = 0;
      for (; System.nanoTime() - startNs < TURN_NS; done++) {
        switch (work) {
          case "put" -> store.put(key(random.nextInt(KEYS)), Bytes.of(payload));
          case "get" -> store.get(key(random.nextInt(KEYS))).orElseThrow();
          case "scan" -> store.scan(key(random.nextInt(KEYS)), Bytes.EMPTY, 100).getFirst();
          default -> {
            room.acquire();
            log.commit(log.append(ByteBuffer.wrap(payload)), (_, _) -> room.release());
          }
        }
      }
      room.acquire(inFlight);
      double perSecond = done * 1e9 / (System.nanoTime() - startNs);
      if (work.equals("recycling")) {
        log.truncateBefore(log.durableLsn());
      }
      Thread.sleep(40); // for what the log does in the background
      return perSecond;
    }
  }
}
