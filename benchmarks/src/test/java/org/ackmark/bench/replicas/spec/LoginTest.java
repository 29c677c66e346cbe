package org.ackmark.bench.replicas.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "db2|db2|~",
        "db2:|db2|~",
        "me@db2.example:/mnt/a|me@db2.example|/mnt/a",
        "me@corp@10.0.0.2:data|me@corp@10.0.0.2|data",
        "me@[fd00::2]:/mnt/a:b@c|me@fd00::2|/mnt/a:b@c",
        "[fe80::2%eth0]|fe80::2%eth0|~",
        "db2:-it's $(a)\\,b|db2|-it's $(a),b"
      })
  void shouldNotMixUpHostAndDirectory(String text, String destination, String directory) {
    assertEquals(
        List.of(new Login(destination, directory), new Login("db3", "/b")),
        Login.parseAll(text + ",db3:/b"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "''|[USER@]HOST[:DIR]",
        "db2,|[USER@]HOST[:DIR]",
        ":/mnt/a|[USER@]HOST[:DIR]",
        "-v:/mnt/a|[USER@]HOST[:DIR]",
        "me@-v|[USER@]HOST[:DIR]",
        "$(true):/mnt/a|[USER@]HOST[:DIR]",
        "db2 db3|[USER@]HOST[:DIR]",
        "fd00::2:/mnt/a|in brackets",
        "db2:22|port of ssh",
        "db2:22:/mnt/a|port of ssh",
        "ssh://db2/mnt|port of ssh",
        "db2:/a,db2:/a|twice",
        "db2:/a\tb|control character",
        "a,b,c,d,e,f,g|at most 6"
      })
  void shouldSayHowToCorrectALogin(String text, String advice) {
    String said =
        assertThrows(IllegalArgumentException.class, () -> Login.parseAll(text)).getMessage();
    assertTrue(said.contains(advice), said);
  }
}
