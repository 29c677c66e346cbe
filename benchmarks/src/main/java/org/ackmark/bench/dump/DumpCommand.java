package org.ackmark.bench.dump;

import java.io.IOException;
import java.nio.file.Path;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.command.ResultCommand;
import org.ackmark.results.store.json.JsonText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Implements {@code ackmark dump}, which prints a write-ahead log segment file without modifying
 * it.
 */
@Command(
    name = "dump",
    description = "Print a log segment file, even a damaged one. The file is not modified.",
    exitCodeList = {"0:printed, even if the segment is damaged"},
    footer = {"", "Example: ackmark dump /var/lib/service/log/segment-000000000007"})
public final class DumpCommand extends ResultCommand {

  @Parameters(paramLabel = "FILE", description = "The segment file to print.")
  private Path file;

  @Override
  protected ExitCode run() throws IOException {
    Dump dump = Dump.of(file);
    print(json ? JsonText.pretty(dump) : DumpText.render(dump));
    return ExitCode.OK;
  }
}
