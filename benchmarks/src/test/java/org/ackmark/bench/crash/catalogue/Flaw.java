package org.ackmark.bench.crash.catalogue;

/**
 * What makes a log of the catalogue wrong. Each flaw is modelled on a published report: it keeps
 * the report's mistake, but its thresholds are the catalogue's own.
 *
 * <p>To add a wrong log, add a constant here and a branch on it to its design. The provider, the
 * tests and the rig find it by themselves.
 */
enum Flaw {
  /** A sound log, of any design. */
  NONE(null, ""),

  /** Listeners are called before the sync, although blocking callers wait for it. */
  EARLY_CALLBACK(Design.QUEUE, "apache/ratis/pull/616"),

  /** A write takes only 32 records of a batch, but the whole batch is acknowledged. */
  SHORT_BATCH(Design.QUEUE, "HarperFast/rocksdb-js/issues/572"),

  /** Recovery takes a torn last record for corruption, and refuses to start. */
  REFUSED_TEAR(Design.QUEUE, "etcd-io/etcd/issues/5230"),

  /** Replay ends at the torn record of an earlier crash, and misses all later segments. */
  HIDDEN_SEGMENTS(Design.QUEUE, "acoustid/acoustid-index/pull/157"),

  /** A roll does not sync the full segment, and the next commit syncs only the new one. */
  UNSYNCED_ROLL(Design.LEADER, "yugabyte/yugabyte-db/issues/3490"),

  /** Recovery refuses a segment that a crash in a roll has left without its header. */
  HEADERLESS_SEGMENT(Design.LEADER, "apache/zookeeper/pull/2141"),

  /** After a crash, records are appended behind the torn one, where replay never gets. */
  KEPT_TEAR(Design.LEADER, "pmcfadin/cqlite/issues/1390"),

  /** One sync covers both the records and the commit pointer, which may reach the disk first. */
  EARLY_POINTER(Design.MAPPED, "tursodatabase/libsql/pull/2200"),

  /** A rare path, here one commit in 100, omits the sync after its last write. */
  RARE_SKIP(Design.MAPPED, "CUBRID/cubrid/pull/911"),

  /** A put that finds the dirty flag cleared returns while another thread is still syncing. */
  DIRTY_FLAG(Design.PUT, "mulgadc/viperblock/pull/95"),

  /** A record above 32 KiB misses the sync; in the report, it misses only a range sync. */
  LARGE_UNSYNCED(Design.PUT, "facebook/rocksdb/pull/7221"),

  /** The segment that recovery opens lacks O_DSYNC, which new segments have. */
  PLAIN_REOPEN(Design.DSYNC, "dgraph-io/badger/pull/139"),

  /** One segment, here that of the first roll, enters the manifest only when it is closed. */
  STALE_MANIFEST(Design.DSYNC, "eBay/Jungle/pull/190"),

  /** Segments are sorted as text, so that 10, which the second roll makes, comes before 9. */
  TEXT_ORDER(Design.DSYNC, "sbtourist/Journal.IO/issues/15"),

  /** Recovery logs the records of a torn segment again, so a crash in it leaves them twice. */
  RELOGGED_RECOVERY(Design.QUEUE, "weaviate/weaviate/issues/1716"),

  /** The first chunk of a torn record above 32 KiB stays in the buffer, before the next record. */
  STALE_CHUNK(Design.QUEUE, "cockroachdb/pebble/issues/3865"),

  /** The mark of a clean close outlives a restart; in the report, only while logs are loaded. */
  KEPT_CLEAN_MARK(Design.LEADER, "apache/kafka/pull/9364"),

  /** Recovery deletes a segment without records, although it is the one open for writing. */
  UNLINKED_SEGMENT(Design.LEADER, "Basekick-Labs/arc/issues/594"),

  /** The end moves before the record is copied, so another thread's commit may pass over it. */
  UNFILLED_SLOT(Design.MAPPED, "justrach/turbodb/issues/54"),

  /** The empty file that a crash in a roll leaves makes each later roll fail. */
  LEFTOVER_FILE(Design.DSYNC, "influxdata/influxdb/pull/27305"),

  /** The manifest of a new log is not synced, although all later ones are. */
  UNSYNCED_CREATION(Design.DSYNC, "google/leveldb/pull/604");

  private final Design design;
  private final String pathOnGitHub;

  Flaw(Design design, String pathOnGitHub) {
    this.design = design;
    this.pathOnGitHub = pathOnGitHub;
  }

  Design design() {
    return design;
  }

  String source() {
    return "https://github.com/" + pathOnGitHub;
  }
}
