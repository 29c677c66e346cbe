package org.ackmark.bench.crash.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.junit.jupiter.api.Test;

class RecordCheckTest {
  private final RecordScript script = new RecordScript(1, 100);

  @Test
  void shouldNotCallWrongBytesOfAnAcknowledgedRecordATornTail() {
    RecoveryFinding found = ScriptedLog.inspect(this::readWrongThirdRecord, script);
    AcknowledgedRecords acks = new AcknowledgedRecords(script, 0);
    assertEquals(ContentFault.TORN_TAIL, acks.verdict(found, 2, 0).found().fault());
    assertEquals(ContentFault.WRONG_BYTES, acks.verdict(found, 3, 0).found().fault());
  }

  @Test
  void shouldNotCallAGapAmongAcknowledgedRecordsATornTail() {
    RecoveryFinding found = ScriptedLog.inspect(this::skipSecondRecord, script);
    assertEquals(ContentFault.TORN_TAIL, found.withGapAfter(1).fault());
    assertEquals(ContentFault.HOLE, found.withGapAfter(2).fault());
    assertEquals(ContentFault.HOLE, found.withHole("it forgot one").withGapAfter(1).fault());
  }

  private ScriptedLog skipSecondRecord() throws FaultException {
    RecordCheck check = new RecordCheck(script, 1);
    check.visit(1, script.record(1));
    check.visit(3, script.record(3));
    throw new AssertionError("the gap went unnoticed");
  }

  private ScriptedLog readWrongThirdRecord() throws FaultException {
    RecordCheck check = new RecordCheck(script, 1);
    check.visit(1, script.record(1));
    check.visit(2, script.record(2));
    check.visit(3, ByteBuffer.allocate(100));
    throw new AssertionError("zeros passed for a record");
  }
}
