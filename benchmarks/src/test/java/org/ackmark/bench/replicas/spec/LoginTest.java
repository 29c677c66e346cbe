package org.ackmark.bench.replicas.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "db2|db2|~",
        "db2:/mnt/a=10.1.0.2|db2|/mnt/a=10.1.0.2",
        "[fd00::2]:a=fd01::2|fd00::2|a=fd01::2",
        "db2:|db2|~",
        "me@db2.example:/mnt/a|me@db2.example|/mnt/a",
        "me@corp@10.0.0.2:data|me@corp@10.0.0.2|data",
        "me@[fd00::2]:/mnt/a:b@c|me@fd00::2|/mnt/a:b@c",
        "[fe80::2%eth0]|fe80::2%eth0|~",
        "db2:-it's $(a)\\,b|db2|-it's $(a),b"
      })
  void shouldNotMixUpHostAndDirectory(String text, String destination, String directory) {
    assertEquals(
        List.of(
            new Login(destination, Optional.empty(), directory),
            new Login("db3", Optional.empty(), "/b")),
        Login.parseAll(text + ",db3:/b"));
  }

  @ParameterizedTest
  @CsvSource({
    "db2=10.1.0.2, db2, 10.1.0.2, ~",
    "me@db2=db2-fast:/a=b, me@db2, db2-fast, /a=b",
    "[fd00::2]=[fe80::2%eth1]:/a, fd00::2, fe80::2%eth1, /a"
  })
  void shouldNotPassTheDataAddressToSsh(
      String text, String destination, String data, String directory) {
    assertEquals(
        List.of(new Login(destination, Optional.of(data), directory)), Login.parseAll(text));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "''|[USER@]HOST[=ADDRESS][:DIR]",
        "db2,|[USER@]HOST[=ADDRESS][:DIR]",
        ":/mnt/a|[USER@]HOST[=ADDRESS][:DIR]",
        "-v:/mnt/a|[USER@]HOST[=ADDRESS][:DIR]",
        "me@-v|[USER@]HOST[=ADDRESS][:DIR]",
        "$(true):/mnt/a|[USER@]HOST[=ADDRESS][:DIR]",
        "db2 db3|[USER@]HOST[=ADDRESS][:DIR]",
        "fd00::2:/mnt/a|in brackets",
        "db2=fd01::2:/mnt/a|in brackets",
        "[fd00::2]=fd01::2|in brackets",
        "=10.1.0.2|[USER@]HOST[=ADDRESS][:DIR]",
        "db2=a=b|[USER@]HOST[=ADDRESS][:DIR]",
        "db2=:/mnt/a|a name or address",
        "db2=10.1.0.2/mnt/a|a name or address",
        "db2=me@fast|without user or port",
        "db2=10.1.0.2:7400|without user or port",
        "db2=x:/a,db2=y:/a|twice",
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
