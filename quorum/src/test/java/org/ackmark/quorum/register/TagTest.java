package org.ackmark.quorum.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.ackmark.wal.store.Bytes;
import org.junit.jupiter.api.Test;

/** How tags are packed, and that none comes twice. */
class TagTest {
  @Test
  void shouldOrderBySequenceThenIncarnationThenWriter() {
    List<Tag> ascending =
        List.of(
            Tag.NONE,
            Tag.abd(1, 0, 0),
            Tag.abd(1, 0, Tag.MAX_WRITER),
            Tag.abd(1, 1, 0),
            Tag.abd(1, Tag.MAX_INCARNATION, Tag.MAX_WRITER),
            Tag.abd(2, 0, 0),
            Tag.abd(Tag.MAX_SEQUENCE, Tag.MAX_INCARNATION, Tag.MAX_WRITER));
    for (int i = 1; i < ascending.size(); i++) {
      assertTrue(ascending.get(i - 1).isOlderThan(ascending.get(i)), ascending.toString());
    }
    assertEquals(new Tag(Long.MAX_VALUE), ascending.getLast());
  }

  @Test
  void shouldGiveBackWhatWasPacked() {
    Tag abd = Tag.abd(123_456_789_012L >>> 2, 54_321, 4_000);
    assertEquals(123_456_789_012L >>> 2, abd.sequence());
    assertEquals(54_321, abd.incarnation());
    assertEquals(4_000, abd.writer());
    Tag lww = Tag.lww(Tag.MAX_WALL_MICROS, 7);
    assertEquals(Tag.MAX_WALL_MICROS, lww.wallMicros());
    assertEquals(7, lww.writer());
  }

  @Test
  void shouldRefuseWhatDoesNotFit() {
    assertThrows(IllegalArgumentException.class, () -> Tag.abd(0, 0, 0));
    assertThrows(IllegalArgumentException.class, () -> Tag.abd(Tag.MAX_SEQUENCE + 1, 0, 0));
    assertThrows(IllegalArgumentException.class, () -> Tag.abd(1, Tag.MAX_INCARNATION + 1, 0));
    assertThrows(IllegalArgumentException.class, () -> Tag.abd(1, 0, Tag.MAX_WRITER + 1));
    assertThrows(IllegalArgumentException.class, () -> Tag.lww(Tag.MAX_WALL_MICROS + 1, 0));
    assertThrows(IllegalArgumentException.class, () -> new Tag(-1));
  }

  @Test
  void shouldNeverMakeTheSameTagTwice() {
    TagGenerator counting = new TagGenerator(3, 1);
    TagGenerator timed = new TagGenerator(3, 0);
    Set<Tag> made = new HashSet<>();
    for (int i = 0; i < 100; i++) {
      assertTrue(made.add(counting.above(Bytes.utf8("key"), Tag.abd(5, 9, 9))));
      assertTrue(made.add(timed.at(1_000_000 - i))); // a clock that goes back
    }
  }

  @Test
  void shouldNotUseUpTheTagsOfOtherKeys() {
    TagGenerator tags = new TagGenerator(3, 1);
    tags.above(Bytes.utf8("old"), Tag.abd(Tag.MAX_SEQUENCE - 1, 1, 3));
    for (int i = 0; i < 50_000; i++) {
      assertTrue(tags.above(Bytes.utf8("k" + i), Tag.NONE).sequence() < 100);
    }
  }

  @Test
  void shouldLastForYearsOfWritesToOneKey() {
    Tag first = Tag.abd(Tag.MAX_SEQUENCE / 2, 1, 3).next(1, 3);
    Tag second = first.next(1, 3);
    long writes = (Long.MAX_VALUE - second.version()) / (second.version() - first.version());
    assertEquals(22, writes / 100_000 / Duration.ofDays(365).toSeconds());
  }

  @Test
  void shouldTellWritersAndRestartsApartInBothHalvesOfTheRange() {
    for (long sequence : new long[] {1, Tag.MAX_SEQUENCE / 2, Tag.MAX_SEQUENCE}) {
      Tag highest = Tag.abd(sequence, 9, 9);
      Set<Tag> made = new HashSet<>();
      for (int incarnation = 100; incarnation < 116; incarnation++) {
        for (int writer : new int[] {0, 1, Tag.MAX_WRITER}) {
          TagGenerator tags = new TagGenerator(writer, incarnation);
          for (int i = 0; i < 3; i++) {
            Tag next = tags.above(Bytes.utf8("key"), highest);
            assertTrue(highest.isOlderThan(next) && made.add(next), next.toString());
            assertEquals(writer, next.writer());
          }
        }
      }
    }
  }
}
