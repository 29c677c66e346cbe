package org.ackmark.bench.crash.mutant;

import static java.lang.constant.ConstantDescs.CD_long;
import static java.lang.constant.ConstantDescs.CD_void;
import static org.ackmark.bench.crash.mutant.Edit.log;

import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;

/** Replacement code for mutants. Each comment says what is on the stack. */
final class Snippet {
  private static final ClassDesc PROGRESS = log("commit.Progress");

  private Snippet() {}

  private static CodeBuilder progress(CodeBuilder code) {
    return code.aload(0).getfield(log("commit.LogCore"), "progress", PROGRESS);
  }

  private static CodeBuilder writtenLsn(CodeBuilder code) {
    return progress(code).invokevirtual(PROGRESS, "writtenLsn", MethodTypeDesc.of(CD_long));
  }

  static void acknowledgeNow(CodeBuilder code) {
    progress(code);
    writtenLsn(code).invokevirtual(PROGRESS, "publishDurable", MethodTypeDesc.of(CD_void, CD_long));
    progress(code).invokevirtual(PROGRESS, "announce", MethodTypeDesc.of(CD_void));
    Edit.sabotage(code, "dawdle", CD_void);
  }

  /** Expects a failure; the method's argument says whether a mark was synced. */
  static void throwIfMarked(CodeBuilder code) {
    code.iload(1).ifThen(marked -> marked.dup().athrow());
  }

  /** Expects a number. */
  static void takeWrittenLsn(CodeBuilder code) {
    writtenLsn(code.pop2());
  }

  /** Expects a number. */
  static void takeAnyNumber(CodeBuilder code) {
    code.pop2().loadConstant(Long.MAX_VALUE / 2);
  }

  /** Expects a number. */
  static void addOne(CodeBuilder code) {
    code.lconst_1().ladd();
  }

  /** Expects a file method. */
  static void takeFdatasync(CodeBuilder code) {
    ClassDesc method = log("io.FileMethod");
    code.pop().getstatic(method, "FDATASYNC", method);
  }

  /** Expects the log's progress. */
  static void appendedLsn(CodeBuilder code) {
    code.invokevirtual(PROGRESS, "appendedLsn", MethodTypeDesc.of(CD_long));
  }

  /** Expects the syncs of an interval policy. */
  static void writtenBytes(CodeBuilder code) {
    ClassDesc core = log("commit.LogCore");
    code.invokevirtual(log("commit.IntervalSync"), "core", MethodTypeDesc.of(core))
        .invokevirtual(core, "writtenBytes", MethodTypeDesc.of(CD_long));
  }

  /** Expects a mapped file. */
  static void wholePagesTo(CodeBuilder code) {
    code.getfield(log("io.MappedLogFile"), "dirtyTo", CD_long).loadConstant(-4096L).land();
  }

  /** Expects the cells of a batch. */
  static void half(CodeBuilder code) {
    ClassDesc batch = byte[][].class.describeConstable().orElseThrow();
    Edit.sabotage(code, "half", batch, batch);
  }

  /** Expects an LSN below a reference. */
  static void addOneBelow(CodeBuilder code) {
    code.dup_x2().pop().lconst_1().ladd().dup2_x1().pop2();
  }

  /** Expects the arguments up to a snapshot's state, which is then written. */
  static void cleanFirst(CodeBuilder code) {
    ClassDesc state = log("store.StoreState");
    ClassDesc wal = log("Wal");
    code.dup()
        .invokevirtual(state, "lsn", MethodTypeDesc.of(CD_long))
        .aload(0)
        .getfield(log("store.Snapshots"), "log", wal);
    Edit.sabotage(code, "cleanUpTo", CD_void, CD_long, wal);
  }

  static void deleteOldFirst(CodeBuilder code) {
    ClassDesc files = log("store.SnapshotFiles");
    code.aload(0)
        .getfield(log("store.Snapshots"), "files", files)
        .loadConstant(Long.MAX_VALUE)
        .invokevirtual(files, "deleteOlder", MethodTypeDesc.of(CD_void, CD_long));
  }
}
