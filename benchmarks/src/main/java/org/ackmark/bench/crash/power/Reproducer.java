package org.ackmark.bench.crash.power;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.ackmark.bench.crash.driver.Driver;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.bench.machine.device.PagedImage;
import org.ackmark.bench.process.CommandName;
import org.ackmark.bench.process.PrivateState;
import org.ackmark.results.judge.crash.Diagnosis;
import org.ackmark.results.judge.crash.FailingState;
import org.ackmark.results.store.json.PlainJson;
import org.ackmark.results.store.json.Redactor;
import org.apache.commons.io.function.IOConsumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A compressed file that reproduces a failed crash test. The file contains the flushed contents of
 * the device, the writes issued since the last flush, and a list of the writes that the crash lost.
 * A seed alone cannot reproduce a failure, because kernel thread scheduling is not deterministic.
 * Only its owner can read the file, because it holds a program's data. A driver's commands are in
 * the owner's {@link PrivateState} instead. Immutable.
 */
public record Reproducer(Note note, BlockTrace trace) {
  private static final long MAGIC = 0x41434b_504f574552L; // "ACKPOWER", shortened
  private static final String KEY = "commandsKey";
  private static final int BUFFER_BYTES = 64 << 10;

  /** The state of a log beyond this size is mostly random records, which no effort compresses. */
  static final long LARGE_BYTES = 32 << 20;

  /**
   * The description in the file.
   *
   * @param subject the log; null for a driver, as is {@code script}
   * @param neededLsn last record that must not be missing
   * @param printed the driver and its run; null for a log
   * @param diagnosis that of a log, whose calls are not stored; may be null
   */
  public record Note(
      TestedLog subject,
      FileSystemType type,
      String mountOptions,
      RecordScript script,
      long neededLsn,
      CrashState state,
      String found,
      DriverRun.Printed printed,
      Diagnosis diagnosis) {
    Note(
        FileSystemType type,
        String mountOptions,
        CrashState state,
        String found,
        DriverRun.Printed printed) {
      this(null, type, mountOptions, null, 0, state, found, printed, null);
    }
  }

  /** Returns a state of a run, with only those events of the device that it depends on. */
  static Reproducer of(RecordedRun run, CrashState state, StateVerdict verdict, Diagnosis why) {
    return new Reproducer(
        new Note(
            run.subject(),
            run.testedFs().type(),
            run.testedFs().mountOptions(),
            run.acks().script(),
            verdict.neededLsn(),
            state.after(state.from()),
            verdict.text(),
            null,
            why),
        run.trace().part(state.from(), state.cut()));
  }

  void save(Path file) throws IOException {
    try (DataOutputStream out =
        new DataOutputStream(new BufferedOutputStream(compressing(file), BUFFER_BYTES))) {
      out.writeLong(MAGIC);
      byte[] text = PlainJson.MAPPER.writeValueAsBytes(withCommandsKept());
      out.writeInt(text.length);
      out.write(text);
      writeImage(trace.base(), out);
      for (DeviceEvent event : trace.events()) {
        writeEvent(event, out);
      }
    }
  }

  /** Returns the note to save. A random key takes the place of private commands. */
  private JsonNode withCommandsKept() {
    if (!isOfDriver()
        || (driver().commands() == null && CommandName.isListed(driver().command()))) {
      return PlainJson.MAPPER.valueToTree(note);
    }
    String key = UUID.randomUUID().toString();
    PrivateState.ofUser().keep(key, driver());
    Redactor redactor =
        Redactor.patternsOnly().hidingWordsOf(driver().allCommands(), List.of(driver().label()));
    ObjectNode saved = PlainJson.MAPPER.valueToTree(by(driver().withheld()).note);
    return saved.put("found", redactor.redact(note.found())).put(KEY, key);
  }

  private OutputStream compressing(Path file) throws IOException {
    boolean futile = !isOfDriver() && trace.sizeBytes() > LARGE_BYTES;
    return new GZIPOutputStream(
        Files.newOutputStream(PrivateState.createFile(file)), BUFFER_BYTES) {
      {
        def.setLevel(futile ? Deflater.NO_COMPRESSION : Deflater.DEFAULT_COMPRESSION);
      }
    };
  }

  private static void writeImage(PagedImage image, DataOutputStream out) throws IOException {
    out.writeLong(image.sizeBytes());
    for (int page : image.used().stream().toArray()) {
      out.writeInt(page);
      out.write(image.page(page).toArray(ValueLayout.JAVA_BYTE));
    }
    out.writeInt(-1);
  }

  private static void writeEvent(DeviceEvent event, DataOutputStream out) throws IOException {
    out.writeLong(event.atNs());
    switch (event) {
      case DeviceEvent.Write write -> {
        out.writeByte('W');
        out.writeLong(write.offset());
        out.writeInt(write.lengthBytes());
        out.writeInt(write.content().length);
        out.write(write.content());
      }
      case DeviceEvent.Flush flush -> {
        out.writeByte('F');
        out.writeInt(flush.covered());
      }
      case DeviceEvent.Cut cut -> out.writeByte('C');
    }
  }

  /** Returns whether it holds the whole recording of a driver, instead of one state of a log. */
  public boolean isOfDriver() {
    return note.printed() != null;
  }

  /** Returns the driver that was crashed. There must be one. */
  public Driver driver() {
    return note.printed().driver();
  }

  /** Returns the same state for another driver, which can read the files. */
  public Reproducer by(Driver driver) {
    return with(note.state(), note.printed().by(driver));
  }

  /**
   * Returns another state of a driver's recording, in which all unflushed writes are lost.
   *
   * @param event number of the device event before which the power fails
   * @throws IllegalArgumentException if there is no such event
   */
  public Reproducer at(int event) {
    if (event < 0 || event >= trace.events().size()) {
      throw new IllegalArgumentException(
          "event=%s does not exist; the event number must be from 0 to %s"
              .formatted(event, trace.events().size() - 1));
    }
    return with(new FlushEpoch(trace, event).dropped(), note.printed());
  }

  private Reproducer with(CrashState state, DriverRun.Printed printed) {
    return new Reproducer(
        new Note(note.type(), note.mountOptions(), state, note.found(), printed), trace);
  }

  /**
   * Mounts the state at {@code folder}, which must not exist, until the action returns. Changes to
   * the files are discarded.
   */
  public void mount(Path folder, IOConsumer<Path> action) throws IOException {
    try (RecoveryLane lane = new RecoveryLane(testedFs(), folder)) {
      lane.visit(
          image(),
          directory -> {
            action.accept(directory);
            return null;
          });
    }
  }

  /** Mounts the state at {@code folder}, which must not exist, and repeats the recovery. */
  public RecoveryFinding again(Path folder) throws IOException {
    try (RecoveryLane lane = new RecoveryLane(testedFs(), folder)) {
      return isOfDriver() ? checked(lane) : recovered(lane);
    }
  }

  /**
   * Mounts the state of a driver at {@code folder}, which must not exist, and explains its failure.
   * Returns nothing if it keeps the guarantee.
   */
  public Optional<FailingState> explained(Path folder) throws IOException {
    DriverRun run = note.printed().on(testedFs(), trace);
    CrashState state = note.state();
    try (RecoveryLane lane = new RecoveryLane(testedFs(), folder)) {
      Optional<StateVerdict> broken =
          lane.judge(run, state, image()).filter(v -> v.breaks(run.log(), state.crashClass()));
      if (broken.isEmpty()) {
        return Optional.empty();
      }
      String again = run.driver().again(state.crashClass());
      return Optional.of(
          SmallestFailures.failing(run, state, broken.get(), again)
              .with(run.diagnoseOrSayWhyNot(state, broken.get(), lane)));
    }
  }

  /**
   * Returns whether a delay in a driver's recording decides the verdict. May mount the state at
   * {@code folder}, which must not exist.
   */
  public boolean isUndecided(Path folder) throws IOException {
    if (!isOfDriver() || driver().promise().windowNs() == 0) {
      return false;
    }
    DriverRun run = note.printed().on(testedFs(), trace);
    try (RecoveryLane lane = new RecoveryLane(testedFs(), folder)) {
      return lane.judge(run, note.state(), image())
          .filter(v -> v.isUndecided(run.log(), note.state().crashClass()))
          .isPresent();
    }
  }

  private TestedFileSystem testedFs() {
    return new TestedFileSystem(note.type(), note.mountOptions(), trace.base());
  }

  private PagedImage image() {
    return new TracePlayer(trace).image(note.state());
  }

  private RecoveryFinding recovered(RecoveryLane lane) throws IOException {
    RecoveryFinding found = lane.inspect(image(), note.subject(), note.script());
    return found.reaching(
        note.neededLsn(),
        () ->
            "the recovered log ends at lsn=%s, but lsn=%s was acknowledged"
                .formatted(found.lsn(), note.neededLsn()));
  }

  private RecoveryFinding checked(RecoveryLane lane) throws IOException {
    DriverRun run = note.printed().on(testedFs(), trace);
    StateVerdict verdict =
        lane.judge(run, note.state(), image())
            .orElseThrow(() -> new IOException("a torn block made the file system unusable"));
    RecoveryFinding found = verdict.found();
    if (found.valid() && verdict.breaks(run.log(), note.state().crashClass())) {
      return found.withHole(verdict.text());
    }
    return found.detail().isEmpty()
        ? found.withDetail(
            "all %s acknowledged operations are present".formatted(verdict.ackedLsn()))
        : found;
  }

  public static boolean isAt(Path file) {
    try (DataInputStream in = open(file)) {
      return in.readLong() == MAGIC;
    } catch (AccessDeniedException _) {
      return file.toString().endsWith(".gz"); // reading it will report the error
    } catch (IOException e) {
      return false;
    }
  }

  private static DataInputStream open(Path file) throws IOException {
    InputStream raw = Files.newInputStream(file);
    try {
      return new DataInputStream(new BufferedInputStream(new GZIPInputStream(raw, BUFFER_BYTES)));
    } catch (IOException e) {
      raw.close();
      throw e;
    }
  }

  /**
   * Reads a file from {@link #save}. Its driver is {@link Driver#callable} only if this user has
   * its commands.
   *
   * @throws IOException if it can't be read; the message is for the user
   */
  public static Reproducer read(Path file) throws IOException {
    try (DataInputStream in = open(file)) {
      if (in.readLong() != MAGIC) {
        throw new IOException("unrecognised file format");
      }
      ObjectNode saved = PlainJson.read(in.readNBytes(in.readInt()), ObjectNode.class);
      Optional<Driver> kept =
          Optional.ofNullable(saved.remove(KEY))
              .flatMap(key -> PrivateState.ofUser().read(key.asString(""), Driver.class));
      Note note = PlainJson.read(PlainJson.MAPPER.writeValueAsBytes(saved), Note.class);
      PagedImage base = readImage(in);
      Reproducer stored = new Reproducer(note, new BlockTrace(base, readEvents(in)));
      return kept.map(stored::by).orElse(stored);
    } catch (AccessDeniedException e) {
      throw new UsageException(file + " can be read only by its owner; repeat this with sudo", e);
    } catch (IOException e) {
      throw new IOException(file + " is not a valid crash state file: " + e.getMessage(), e);
    }
  }

  private static PagedImage readImage(DataInputStream in) throws IOException {
    PagedImage image = PagedImage.ofSize(in.readLong());
    for (int page = in.readInt(); page >= 0; page = in.readInt()) {
      image.write(
          (long) page * PagedImage.PAGE_BYTES,
          ByteBuffer.wrap(in.readNBytes(PagedImage.PAGE_BYTES)));
    }
    return image;
  }

  private static List<DeviceEvent> readEvents(DataInputStream in) throws IOException {
    List<DeviceEvent> events = new ArrayList<>();
    do {
      events.add(readEvent(in));
    } while (!(events.getLast() instanceof DeviceEvent.Cut));
    return events;
  }

  private static DeviceEvent readEvent(DataInputStream in) throws IOException {
    long atNs = in.readLong();
    byte kind = in.readByte();
    return switch (kind) {
      case 'W' ->
          new DeviceEvent.Write(atNs, in.readLong(), in.readInt(), in.readNBytes(in.readInt()));
      case 'F' -> new DeviceEvent.Flush(atNs, in.readInt());
      case 'C' -> new DeviceEvent.Cut(atNs);
      default -> throw new IOException("event=" + kind);
    };
  }
}
