package org.ackmark.wal.sim;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.LongStream;

/**
 * A simulated inode: a file's contents, size and allocated blocks. A directory's inode has no
 * contents and no blocks. Guarded by the {@link Volume} lock.
 */
final class Inode {
  static final int BLOCK_BYTES = 4096;

  private final long id;
  private final boolean directory;
  private final Sectors sectors;
  private final History<Long> size;
  private final BitSet allocated;
  private final BitSet settledBlocks; // allocated, and the allocation is durable
  private int reservedBlocks; // the first so many hold their space, though they may be unwritten
  private int handles;
  private long lastCut; // the issue of the latest change that shrank it

  /** Creates an empty file or directory; {@code id} is its own for as long as it exists. */
  Inode(long id, boolean directory, int sectorBytes) {
    this(id, directory, new Sectors(sectorBytes), new History<>(0L), new BitSet(), new BitSet());
  }

  private Inode(
      long id,
      boolean directory,
      Sectors sectors,
      History<Long> size,
      BitSet allocated,
      BitSet settledBlocks) {
    this.id = id;
    this.directory = directory;
    this.sectors = sectors;
    this.size = size;
    this.allocated = allocated;
    this.settledBlocks = settledBlocks;
  }

  long id() {
    return id;
  }

  boolean isDirectory() {
    return directory;
  }

  void handleOpened() {
    handles++;
  }

  void handleClosed() {
    handles--;
  }

  boolean open() {
    return handles > 0;
  }

  long sizeBytes() {
    return size.visible();
  }

  int allocatedBlocks() {
    return blocksWith(reservedBlocks);
  }

  private int blocksWith(int reserved) {
    return reserved + allocated.get(reserved, Integer.MAX_VALUE).cardinality();
  }

  /** Takes the space for a size; returns false, and takes none, if too few blocks are free. */
  boolean reserve(long sizeBytes, long freeBlocks) {
    int blocks = Math.max(reservedBlocks, blocksTo(sizeBytes));
    boolean fits = blocksWith(blocks) - allocatedBlocks() <= Math.max(0, freeBlocks);
    reservedBlocks = fits ? blocks : reservedBlocks;
    return fits;
  }

  LongStream issues() {
    return LongStream.concat(size.issues(), sectors.issues());
  }

  /** Briefly describes the content and size changes that a power loss may undo. */
  List<String> unsynced(String name) {
    List<String> items = new ArrayList<>();
    if (sectors.unsettled()) {
      items.add("contents of " + name);
    }
    if (!size.settled()) {
      items.add("size of %s: %s bytes, durable %s".formatted(name, sizeBytes(), size.durable()));
    }
    return items;
  }

  long read(MemorySegment target, long targetOffset, long lengthBytes, long fileOffset) {
    long n = Math.clamp(sizeBytes() - fileOffset, 0, lengthBytes);
    sectors.read(target, targetOffset, n, fileOffset);
    return n;
  }

  /** How many of the bytes fit when only {@code freeBlocks} more blocks can be allocated. */
  int fitting(long fileOffset, int length, long freeBlocks) {
    long free = freeBlocks;
    for (int block = block(fileOffset); block < blocksTo(fileOffset + length); block++) {
      if (block >= reservedBlocks && !allocated.get(block) && free-- <= 0) {
        return (int) Math.max(0, (long) block * BLOCK_BYTES - fileOffset);
      }
    }
    return length;
  }

  /** A direct write reaches the device's cache if the allocation of its blocks is durable. */
  void write(long fileOffset, byte[] source, int length, long issue, boolean direct) {
    if (length == 0) {
      return;
    }
    sectors.write(fileOffset, source, length, issue, sector -> layer(sector, direct));
    allocated.set(block(fileOffset), blocksTo(fileOffset + length));
    if (fileOffset + length > sizeBytes()) {
      size.add(new History.Version<>(fileOffset + length, issue, Layer.KERNEL, false));
    }
  }

  private Layer layer(long sector, boolean direct) {
    return direct && settledBlocks.get(block(sectors.offsetOf(sector)))
        ? Layer.DEVICE
        : Layer.KERNEL;
  }

  void resize(long sizeBytes, long issue) {
    if (sizeBytes < sizeBytes()) {
      sectors.cut(sizeBytes, issue);
      freeBeyond(sizeBytes);
      lastCut = issue;
    }
    if (sizeBytes != sizeBytes()) {
      size.add(new History.Version<>(sizeBytes, issue, Layer.KERNEL, false));
    }
  }

  /** Returns what a sync of the whole file covers: all changes up to {@code issue}. */
  SyncPoint syncPoint(long issue) {
    BitSet blocks = (BitSet) allocated.clone();
    return new SyncPoint(issue, 0, Long.MAX_VALUE, blocks, SyncPoint.WHOLE_FILE, 0);
  }

  /** A sync of a range covers its changes up to {@code issue}, and a size that includes it. */
  SyncPoint syncPoint(long issue, long fileOffset, long length) {
    long end = fileOffset + length;
    BitSet blocks = new BitSet();
    blocks.set(block(fileOffset), blocksTo(end));
    long endSector = length == 0 ? sectors.sectorAt(fileOffset) : sectors.sectorAt(end - 1) + 1;
    return new SyncPoint(issue, sectors.sectorAt(fileOffset), endSector, blocks, end, 0);
  }

  /**
   * Returns what the kernel syncs after a write with {@code O_DSYNC}: the range, a size that
   * includes it, and the earlier cuts, without which old bytes would return around the new ones.
   */
  SyncPoint syncPointOfWrite(long issue, long fileOffset, long length) {
    SyncPoint range = syncPoint(issue, fileOffset, length);
    long end = range.endBytes() < sizeBytes() ? range.endBytes() : SyncPoint.WHOLE_FILE;
    return new SyncPoint(
        issue, range.firstSector(), range.endSector(), range.blocks(), end, lastCut);
  }

  void sync(SyncPoint point) {
    if (point.cutIssue() > 0 && size.issues().anyMatch(issue -> issue == point.cutIssue())) {
      sectors.settle(syncPoint(point.cutIssue()), history -> history.syncCuts(point.cutIssue()));
      size.sync(point.cutIssue());
    }
    sectors.settle(point, history -> history.sync(point.issue()));
    settleBlocks(point);
    if (point.endBytes() == SyncPoint.WHOLE_FILE) {
      size.sync(point.issue());
    } else {
      size.raise(point.endBytes(), point.issue(), old -> old < point.endBytes());
    }
  }

  void stage(SyncPoint point) {
    sectors.settle(point, history -> history.stage(point.issue()));
    settleBlocks(point);
    size.stage(point.issue());
  }

  void lose(SyncPoint point) {
    sectors.settle(point, history -> history.lose(point.issue()));
    size.lose(point.issue());
  }

  private void settleBlocks(SyncPoint point) {
    BitSet blocks = (BitSet) point.blocks().clone();
    blocks.and(allocated); // some may have been freed meanwhile
    settledBlocks.or(blocks);
  }

  void flip(long offset, int bit) {
    sectors.flip(offset, bit);
  }

  void chop(long sizeBytes) {
    size.edit(old -> Math.min(old, sizeBytes));
    trim(sizeBytes);
  }

  Inode after(CrashSampler draw) {
    BitSet blocks = (BitSet) allocated.clone();
    BitSet settled = (BitSet) settledBlocks.clone();
    if (draw.crashClass() == CrashClass.PROCESS) {
      Inode copy = new Inode(id, directory, sectors.copy(), size.copy(), blocks, settled);
      copy.reservedBlocks = reservedBlocks;
      copy.lastCut = lastCut;
      return copy;
    }
    int survivors = size.survivors(draw, Long.MAX_VALUE);
    Sectors foundSectors = sectors.after(draw, size.issueOf(survivors));
    History<Long> foundSize = size.after(draw.crashClass(), survivors);
    Inode found = new Inode(id, directory, foundSectors, foundSize, blocks, settled);
    found.reservedBlocks = reservedBlocks;
    found.lastCut = lastCut;
    found.trim(found.sizeBytes());
    return found;
  }

  private void trim(long sizeBytes) {
    sectors.trim(sizeBytes);
    freeBeyond(sizeBytes);
  }

  private void freeBeyond(long sizeBytes) {
    reservedBlocks = Math.min(reservedBlocks, blocksTo(sizeBytes));
    allocated.clear(blocksTo(sizeBytes), Integer.MAX_VALUE);
    settledBlocks.clear(blocksTo(sizeBytes), Integer.MAX_VALUE);
  }

  private static int block(long offset) {
    return Math.toIntExact(offset / BLOCK_BYTES);
  }

  private static int blocksTo(long offset) {
    return Math.toIntExact(Math.ceilDiv(offset, BLOCK_BYTES));
  }

  /**
   * What a sync covers, noted when the sync is called: the changes up to an issue in a range of
   * sectors.
   *
   * @param endSector the first sector after the range
   * @param endBytes the size that the file must reach; {@link #WHOLE_FILE} when the size itself is
   *     synced
   * @param cutIssue the issue of a truncation that is synced also outside the range; 0 for none
   */
  record SyncPoint(
      long issue, long firstSector, long endSector, BitSet blocks, long endBytes, long cutIssue) {
    static final long WHOLE_FILE = -1;
  }
}
