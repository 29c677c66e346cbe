package org.ackmark.bench.systems;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ackmark.bench.crash.driver.Driver;
import org.ackmark.bench.crash.driver.DriverGuarantee;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.Checkout;
import org.ackmark.bench.process.CommandName;
import org.ackmark.bench.process.Tool;
import org.ackmark.bench.process.ToolException;
import org.ackmark.bench.session.PrivateOptions;
import org.ackmark.bench.subject.Logs;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.systems.DocumentedLoss;
import org.ackmark.results.judge.systems.Setup;
import org.ackmark.results.store.json.Redactor;
import org.ackmark.results.text.Shell;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.spi.LogProvider;

/**
 * One entry in {@code settings.yaml}. It names a storage system and one of its durability settings.
 * It also specifies how crash tests run the system: through a driver script, or as a Java log
 * library. Immutable.
 *
 * @param setting such as {@code journal_mode = WAL, synchronous = FULL}
 * @param usual whether it is the system's default
 * @param kind how to interpret {@code command}
 * @param command a driver's command line, or the name of an Ackmark log variant or third-party log
 * @param user the user who runs the driver; empty for the current one
 * @param versionCommand the command that prints the system's version; used only with a driver
 * @param stated the setup given in the entry; the adapter of a third-party log may override it
 * @param workload what the driver writes in one commit, and how it connects to the system; null if
 *     not stated
 * @param operations the number of operations in one run of the driver
 */
record ListedSetting(
    String system,
    String setting,
    boolean usual,
    DocumentedLoss documented,
    Kind kind,
    String command,
    String user,
    String versionCommand,
    Setup stated,
    String workload,
    int operations) {
  /** Size of the disks; PostgreSQL needs more than the smallest. */
  static final String DISK_SIZE = "256MiB";

  private static final Pattern BUNDLED_DRIVER =
      Pattern.compile("(?<!\\S)benchmarks/drivers/[\\w.-]+");

  private static final Duration VERSION_TIMEOUT = Duration.ofMinutes(2);
  private static final Pattern VERSION = Pattern.compile("\\d+(\\.\\d+)+[\\w.-]*");

  /** How a system is crashed. */
  enum Kind {
    EXEC,
    VARIANT,
    LOG
  }

  /** Returns its name for messages. */
  String title() {
    return system + " " + setting;
  }

  /** Returns the subject for the crash lab. Starts a process or two for a driver. */
  Lab.Subject subject() {
    return switch (kind) {
      case EXEC -> driver();
      case VARIANT -> TestedLog.of(WalOptions.of(Variant.labelled(command).orElseThrow()));
      case LOG -> TestedLog.foreign(command);
    };
  }

  /** Returns the driver of a setting of kind {@code EXEC}. Starts a process or two. */
  Driver driver() {
    return Driver.of(located(), user, promise(), Driver.UNLESS_HUNG).withOperations(operations);
  }

  /**
   * Returns the command with the full path of each driver that comes with this program. A file of
   * that name below the current directory may be another user's.
   */
  String located() {
    return BUNDLED_DRIVER
        .matcher(command)
        .replaceAll(it -> Matcher.quoteReplacement(located(it.group())));
  }

  private static String located(String driver) {
    Path file =
        Checkout.home()
            .orElseThrow(() ->
                new UsageException(
                    driver + " can't be found; start the script ackmark of a checkout or archive"))
            .resolve(driver);
    return Files.exists(file) ? Shell.quoted(file.toString()) : driver;
  }

  private DriverGuarantee promise() {
    return DriverGuarantee.of(documented.bound());
  }

  /** Returns a redactor that also keeps a driver's command out of the results. */
  Redactor hiddenBy(Redactor redactor) {
    return kind == Kind.EXEC
        ? new PrivateOptions(Map.of("--exec", List.of(located())), Set.of("--exec"))
            .hiddenBy(redactor, List.of("--exec", located()))
        : PrivateOptions.NONE.hiddenBy(redactor, List.of(command));
  }

  /**
   * Returns the {@code ackmark crash} command that crashes it again. It is stored, so a variable
   * stands for a private command.
   */
  String repeat(CrashClass crashClass, String fileSystem) {
    String what =
        switch (kind) {
          case EXEC ->
              "--exec "
                  + (CommandName.isListed(command) ? Shell.quoted(command) : "\"$ACKMARK_EXEC\"");
          case VARIANT -> "--variant " + command;
          case LOG -> "--log " + command;
        };
    return "ackmark crash --class %s --fs %s --size %s %s%s%s%s"
        .formatted(
            crashClass.label(),
            fileSystem,
            DISK_SIZE,
            what,
            user.isEmpty() ? "" : " --user " + user,
            kind != Kind.EXEC || promise().equals(DriverGuarantee.POWER)
                ? ""
                : " --promise " + promise().text(),
            operations == Driver.OPERATIONS ? "" : " --operations " + operations);
  }

  /** Returns its setup on this machine. */
  Setup setup() {
    return kind == Kind.LOG ? Logs.foreign(command).map(this::setup).orElse(stated) : stated;
  }

  /** Returns its setup as this log. The log's own statements override those of the list. */
  Setup setup(LogProvider log) {
    return new Setup(
        log.settings().orElse(stated.settings()), log.adapterWork().orElse(stated.adds()));
  }

  /** Returns the version of the system here; empty if it is not installed. */
  Optional<String> version() throws IOException, InterruptedException {
    if (kind == Kind.LOG) {
      return Logs.foreign(command).map(log -> log.version().orElseGet(this::codeVersion));
    }
    if (kind == Kind.VARIANT) {
      return Optional.of(codeVersion());
    }
    try {
      Matcher version =
          VERSION.matcher(Tool.of(List.of("sh", "-c", versionCommand), VERSION_TIMEOUT).run());
      return version.find() ? Optional.of(version.group()) : Optional.empty();
    } catch (ToolException e) {
      if (e.reason() == ToolException.Reason.EXIT_CODE) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private String codeVersion() {
    return subject().log().codeVersion();
  }
}
