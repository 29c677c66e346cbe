package org.ackmark.bench.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandNameTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      textBlock =
          """
          mysql -phunter2                   | mysql
          /usr/bin/redis-cli -a hunter2     | redis-cli
          python3 /ci/driver.py hunter2     | python3 driver.py
          sh -c 'hunter2'                   | sh
          PW=hunter2 psql                   | psql
          PW=a/hunter2 ./psql               | psql
          PW='/a hunter2/b hunter2' psql    | psql
          export PW="a hunter2"; psql       | psql
          PW=hunter2;./psql                 | psql
          PW=a/hunter2                      | command
          PW=a\\ hunter2 psql               | command
          PW=$(echo hunter2 hunter2) psql   | command
          """)
  void shouldNotTakeASecretForTheProgram(String command, String program) {
    assertTrue(CommandName.of(command).matches(program + " #[0-9a-f]{4}"), CommandName.of(command));
    assertFalse(CommandName.isListed(command));
  }

  @ParameterizedTest
  @CsvSource({
    "benchmarks/drivers/sqlite wal full, sqlite wal full",
    "/opt/a/drivers/postgresql synchronous_commit=off, postgresql synchronous_commit=off",
    "python3 /ci/job-17/driver.py, python3 driver.py"
  })
  void shouldNotRenameADriverWithListedSettings(String command, String name) {
    assertEquals(name, CommandName.of(command));
  }

  @Test
  void shouldTellTwoSettingsApart() {
    assertNotEquals(CommandName.of("./driver --mode a"), CommandName.of("./driver --mode b"));
  }
}
