package org.ackmark.wal.sim;

import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogLockedException;
import org.ackmark.wal.io.NoSpaceException;

/**
 * Holds the state of a simulated disk (its directory tree and files), and executes file operations
 * on it. Each operation first passes through {@link OperationInterceptor}, which gives it a
 * sequence number.
 */
final class Volume {
  final String label;
  private final Strictness strictness;
  private final int sectorBytes;
  final OperationInterceptor gate;
  private final Names names; // guarded by this, as is all below
  private final Set<Inode> orphans = new HashSet<>(); // deleted but still open
  private long issue;
  private int holders; // of the lock
  private boolean lockIsShared;

  Volume(String label, Strictness strictness, int sectorBytes, OperationInterceptor gate) {
    this(
        label, strictness, sectorBytes, gate, new Names(new Link(new Inode(0, true, sectorBytes))));
  }

  private Volume(
      String label,
      Strictness strictness,
      int sectorBytes,
      OperationInterceptor gate,
      Names names) {
    this.label = label;
    this.strictness = strictness;
    this.sectorBytes = sectorBytes;
    this.gate = gate;
    this.names = names;
  }

  synchronized List<String> list(String directory, Predicate<Link> wanted) throws IOException {
    gate.checkAlive();
    return names.list(directory, wanted);
  }

  synchronized SimDisk.Entry entry(String path) throws IOException {
    gate.checkAlive();
    Inode inode = names.get(path).inode();
    return new SimDisk.Entry(inode.id(), inode.isDirectory(), inode.sizeBytes());
  }

  /** Creates a directory, or a file that is not open. */
  synchronized Link create(Operation operation, boolean directory) throws IOException {
    return add(operation, new Inode(issue + 1, directory, sectorBytes));
  }

  /** Gives a file one more name. */
  synchronized void link(Operation operation, String existing) throws IOException {
    Inode inode = names.get(existing).inode();
    if (inode.isDirectory()) {
      throw new FileSystemException(operation.name(), existing, "Operation not permitted");
    }
    add(operation, inode);
  }

  private Link add(Operation operation, Inode inode) throws IOException {
    OperationInterceptor.Verdict verdict = gate.verdict(operation);
    Link link = new Link(inode);
    if (verdict.happens()) {
      Place place = names.place(operation.name());
      if (names.has(place)) {
        throw new FileAlreadyExistsException(operation.name());
      }
      names.add(new Names.Change(null, place, link, ++issue, Layer.KERNEL));
    }
    verdict.conclude(operation);
    return link;
  }

  synchronized Link createFile(Operation operation) throws IOException {
    Link link = create(operation, false);
    link.inode().handleOpened();
    return link;
  }

  synchronized Link open(Operation operation) throws IOException {
    gate.verdict(operation).conclude(operation);
    Link link = names.get(operation.name());
    link.inode().handleOpened();
    return link;
  }

  synchronized void rename(Operation operation, String to) throws IOException {
    OperationInterceptor.Verdict verdict = gate.verdict(operation);
    if (verdict.happens()) {
      Link link = named(operation.name());
      Place place = names.place(to);
      if (to.startsWith(operation.name() + "/")) {
        throw new FileSystemException(operation.name(), to, "Invalid argument");
      }
      if (!names.has(place) || names.get(to).inode() != link.inode()) {
        if (names.has(place)) {
          replace(link, names.get(to));
        }
        names.add(new Names.Change(link.place(), place, link, ++issue, Layer.KERNEL));
      }
    }
    verdict.conclude(operation);
  }

  synchronized void delete(Operation operation) throws IOException {
    OperationInterceptor.Verdict verdict = gate.verdict(operation);
    if (verdict.happens()) {
      Link link = named(operation.name());
      if (!names.isEmpty(link)) {
        throw new DirectoryNotEmptyException(operation.name());
      }
      keepIfOpen(link.inode());
      names.add(new Names.Change(link.place(), null, link, ++issue, Layer.KERNEL));
    }
    verdict.conclude(operation);
  }

  private void replace(Link link, Link old) throws IOException {
    if (link.isDirectory() != old.isDirectory()) {
      String why = old.isDirectory() ? "Is a directory" : "Not a directory";
      throw new FileSystemException(link.name(), old.name(), why);
    }
    if (!names.isEmpty(old)) {
      throw new FileSystemException(link.name(), old.name(), "Directory not empty");
    }
    keepIfOpen(old.inode());
  }

  private Link named(String path) throws IOException {
    Link link = names.get(path);
    if (link.place() == null) {
      throw new FileSystemException(path, null, "Device or resource busy");
    }
    return link;
  }

  private void keepIfOpen(Inode unlinked) {
    if (unlinked.open()) {
      orphans.add(unlinked);
    }
  }

  /** Syncs the directory {@code opened}, or if that is null, the one that the operation names. */
  void syncDirectory(Operation operation, Link opened) throws IOException {
    OperationInterceptor.Verdict verdict;
    Link directory;
    long upTo;
    synchronized (this) {
      verdict = gate.verdict(operation);
      directory = opened == null ? names.get(operation.name()) : opened;
      upTo = issue;
    }
    if (!verdict.dies()) {
      gate.delaySync();
      finishDirectory(directory, upTo, verdict);
    }
    verdict.conclude(operation);
  }

  private synchronized void finishDirectory(
      Link directory, long upTo, OperationInterceptor.Verdict verdict) throws IOException {
    gate.checkAlive();
    Set<Names.Change> covered =
        strictness == Strictness.POSIX_WORST ? names.upTo(upTo, directory) : names.upTo(upTo);
    if (!verdict.passes()) {
      names.lose(covered);
    } else if (gate.faults.syncsLie()) {
      names.stage(covered);
    } else {
      names.sync(covered);
    }
  }

  /** Lists the changes that a power loss at this moment may undo. */
  synchronized List<String> unsynced() {
    Map<Inode, Link> files = new LinkedHashMap<>();
    names.links().forEach(link -> files.putIfAbsent(link.inode(), link));
    return Stream.concat(
            files.values().stream().flatMap(link -> link.inode().unsynced(link.name()).stream()),
            names.unsynced().stream())
        .toList();
  }

  synchronized long read(Operation operation, Inode inode, MemorySegment target, long targetOffset)
      throws IOException {
    gate.verdict(operation).conclude(operation);
    return inode.read(target, targetOffset, operation.lengthBytes(), operation.offset());
  }

  synchronized long sizeBytes(Inode inode) throws IOException {
    gate.checkAlive();
    return inode.sizeBytes();
  }

  synchronized void resize(Operation operation, Inode inode) throws IOException {
    OperationInterceptor.Verdict verdict = gate.verdict(operation);
    if (verdict.happens()) {
      inode.resize(operation.lengthBytes(), ++issue);
    }
    verdict.conclude(operation);
  }

  synchronized void reserve(Operation operation, Inode inode) throws IOException {
    OperationInterceptor.Verdict verdict = gate.verdict(operation);
    boolean fits = verdict.happens() && inode.reserve(operation.lengthBytes(), freeBlocks());
    if (fits) {
      inode.resize(Math.max(inode.sizeBytes(), operation.lengthBytes()), ++issue);
    }
    verdict.conclude(operation);
    if (!fits) {
      throw new NoSpaceException("RESIZE " + operation.name() + ": No space left on device");
    }
  }

  /** Writes bytes; returns when they have reached the layer that the file's method requires. */
  void write(Operation operation, Inode inode, byte[] source) throws IOException {
    FileMethod method = operation.method();
    OperationInterceptor.Verdict verdict;
    Inode.SyncPoint point;
    int reached;
    int fitting;
    synchronized (this) {
      verdict = gate.verdict(operation);
      reached = reachedBytes(operation, verdict, source.length);
      fitting = inode.fitting(operation.offset(), reached, freeBlocks());
      boolean direct = method.direct() && !verdict.dies(); // a crash keeps it in the kernel
      inode.write(operation.offset(), source, fitting, ++issue, direct);
      point = inode.syncPoint(issue, operation.offset(), fitting);
    }
    if (method.syncsOnWrite() && fitting > 0 && !verdict.dies()) {
      finish(inode, point, verdict);
    }
    verdict.conclude(operation);
    if (fitting < reached) {
      throw new NoSpaceException("WRITE " + operation.name() + ": No space left on device");
    }
  }

  /** Only a store into a mapping can stop at any byte; a write call stops between two blocks. */
  private static int reachedBytes(
      Operation operation, OperationInterceptor.Verdict verdict, int length) {
    int reached = verdict.bytesOf(length);
    if (!verdict.dies() || reached == length || operation.method() == FileMethod.MAPPED) {
      return reached;
    }
    long end = operation.offset() + reached;
    return Math.max(0, reached - (int) (end % Inode.BLOCK_BYTES));
  }

  private long freeBlocks() {
    long capacityBytes = gate.faults.capacityBytes();
    if (capacityBytes == Faults.UNLIMITED) {
      return Long.MAX_VALUE;
    }
    return capacityBytes / Inode.BLOCK_BYTES - usedBlocks();
  }

  synchronized long usedBlocks() {
    return Stream.concat(names.links().stream().map(Link::inode), orphans.stream())
        .distinct()
        .mapToLong(Inode::allocatedBlocks)
        .sum();
  }

  /** Syncs the operation's range of the file, or all of it if the operation has no range. */
  void sync(Operation operation, Inode inode) throws IOException {
    OperationInterceptor.Verdict verdict;
    Inode.SyncPoint point;
    synchronized (this) {
      verdict = gate.verdict(operation);
      point = syncPoint(operation, inode);
    }
    if (!verdict.dies()) {
      finish(inode, point, verdict);
    }
    verdict.conclude(operation);
  }

  private Inode.SyncPoint syncPoint(Operation operation, Inode inode) {
    if (operation.lengthBytes() == 0) {
      return inode.syncPoint(issue);
    }
    return operation.method() == FileMethod.MAPPED
        ? inode.syncPoint(issue, operation.offset(), operation.lengthBytes())
        : inode.syncPointOfWrite(issue, operation.offset(), operation.lengthBytes());
  }

  private void finish(Inode inode, Inode.SyncPoint point, OperationInterceptor.Verdict verdict)
      throws IOException {
    gate.delaySync();
    synchronized (this) {
      gate.checkAlive();
      if (!verdict.passes()) {
        inode.lose(point);
      } else if (gate.faults.syncsLie()) {
        inode.stage(point);
      } else {
        inode.sync(point);
        if (strictness == Strictness.ORDERED) {
          names.syncCreation(inode);
        }
      }
    }
  }

  synchronized void closed(Inode inode) {
    inode.handleClosed();
    if (!inode.open()) {
      orphans.remove(inode);
    }
  }

  synchronized Closeable lock(boolean shared) throws IOException {
    gate.checkAlive();
    if (holders > 0 && !(shared && lockIsShared)) {
      throw new LogLockedException("directory=" + label + " is in use by another log");
    }
    holders++;
    lockIsShared = shared;
    AtomicBoolean held = new AtomicBoolean(true);
    return () -> {
      if (held.getAndSet(false)) {
        unlock();
      }
    };
  }

  private synchronized void unlock() {
    holders--;
  }

  synchronized byte[] contents(String name) throws IOException {
    Inode inode = names.get(name).inode();
    byte[] bytes = new byte[Math.toIntExact(inode.sizeBytes())];
    inode.read(MemorySegment.ofArray(bytes), 0, bytes.length, 0);
    return bytes;
  }

  synchronized void flip(String name, long offset, int bit) throws IOException {
    names.get(name).inode().flip(offset, bit);
  }

  synchronized void chop(String name, long sizeBytes) throws IOException {
    names.get(name).inode().chop(sizeBytes);
  }

  synchronized Volume crash(CrashClass crashClass, long seed) {
    long[] pending = strictness == Strictness.PREFIX ? pendingIssues() : new long[0];
    return after(
        CrashSampler.seeded(crashClass, strictness, seed, pending),
        label + " after " + crashClass + " crash seed=" + seed);
  }

  synchronized Volume crashLosingAll(CrashClass crashClass) {
    return after(
        CrashSampler.losingAll(crashClass, strictness),
        label + " after " + crashClass + " crash losing all");
  }

  private Volume after(CrashSampler draw, String newLabel) {
    Map<Inode, Inode> inodes = new HashMap<>();
    Map<Link, Link> links = new HashMap<>();
    Function<Link, Link> newTwin =
        link -> new Link(inodes.computeIfAbsent(link.inode(), inode -> inode.after(draw)));
    names.reachable().forEach(link -> links.put(link, newTwin.apply(link)));
    Names found = names.after(draw, link -> links.computeIfAbsent(link, newTwin));
    OperationInterceptor newGate = new OperationInterceptor(gate.faults.traits(), gate.syncDelay());
    Volume volume = new Volume(newLabel, strictness, sectorBytes, newGate, found);
    volume.issue = issue;
    return volume;
  }

  private long[] pendingIssues() {
    LongStream inFiles = names.reachable().stream().map(Link::inode).flatMapToLong(Inode::issues);
    return LongStream.concat(names.issues(), inFiles).sorted().distinct().toArray();
  }
}
