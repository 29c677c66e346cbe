package org.ackmark.bench.packing;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.ackmark.bench.command.AckmarkCommand;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.input.UsageException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "package",
    description = {
      "Pack ackmark for machines without Maven, a JDK or its sources, or install it on this one.",
      "Writes an archive with a Java runtime for this platform, and one for any Java 25."
    },
    exitCodeList = {"0:packed, installed or removed"},
    footer = {
      "",
      "Example: ackmark package --out /tmp",
      "         ackmark package --install ~/.local",
      "         ackmark package --remove ~/.local",
      "",
      "On the target: tar -xzf ackmark-*-linux-x64.tar.gz && ackmark-*/ackmark run"
    })
public final class PackageCommand extends AckmarkCommand {

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "Folder for the archives (default: the current one).")
  private Path out;

  @Option(
      names = "--install",
      paramLabel = "DIR",
      description =
          "Install or upgrade instead: the program in DIR/lib/ackmark, a link to it in DIR/bin,"
              + " completion and manual pages in DIR/share.")
  private Path install;

  @Option(names = "--remove", paramLabel = "DIR", description = "Remove what --install put there.")
  private Path remove;

  @Override
  protected ExitCode run() throws IOException, InterruptedException {
    if (Arrays.asList(out, install, remove).stream().filter(each -> each != null).count() > 1) {
      throw new UsageException("--out, --install and --remove exclude each other: name one");
    }
    if (remove != null) {
      new Installation(absolute(remove)).remove();
      terminal.out().println("Removed ackmark from " + remove + ".");
      return ExitCode.OK;
    }
    terminal.err().println("Building and packing ackmark (about a minute)…");
    Archives archives = Archives.make();
    if (install == null) {
      Archives copies = archives.copyTo(out == null ? Path.of("") : out);
      terminal.out().println(copies.withRuntime());
      terminal.out().println(copies.withoutRuntime());
    } else {
      install(archives);
    }
    return ExitCode.OK;
  }

  private void install(Archives archives) throws IOException, InterruptedException {
    Installation installation = new Installation(absolute(install));
    List<Path> taken = installation.install(archives.withRuntime());
    terminal.out().println("Installed " + installation.command());
    taken.forEach(file -> terminal.note(file + " was not installed by ackmark, and is kept."));
    Path folder = installation.command().getParent();
    if (Arrays.stream(System.getenv().getOrDefault("PATH", "").split(":", -1))
        .noneMatch(each -> Path.of(each).equals(folder))) {
      terminal.note("PATH does not name " + folder + "; call it by its full path, or add that.");
    }
  }

  private static Path absolute(Path prefix) {
    return prefix.toAbsolutePath().normalize();
  }
}
