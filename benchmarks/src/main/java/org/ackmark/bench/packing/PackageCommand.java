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
      "Package ackmark for machines without Maven, a JDK or the source code, or install it"
          + " locally.",
      "Writes two archives: one bundles a Java runtime for this platform, and the other runs on any"
          + " installed Java 25."
    },
    exitCodeList = {"0:packaged, installed or removed"},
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
      description = "Output directory for the archives (default: the current directory).")
  private Path out;

  @Option(
      names = "--install",
      paramLabel = "DIR",
      description =
          "Install or upgrade ackmark instead of writing archives. Puts the program in"
              + " DIR/lib/ackmark, a symbolic link in DIR/bin, and shell completion and man pages"
              + " in DIR/share.")
  private Path install;

  @Option(
      names = "--remove",
      paramLabel = "DIR",
      description = "Uninstall ackmark from DIR (undoes --install).")
  private Path remove;

  @Override
  protected ExitCode run() throws IOException, InterruptedException {
    if (Arrays.asList(out, install, remove).stream().filter(each -> each != null).count() > 1) {
      throw new UsageException(
          "--out, --install and --remove are mutually exclusive; specify only one");
    }
    if (remove != null) {
      new Installation(absolute(remove)).remove();
      terminal.out().println("Removed ackmark from " + remove + ".");
      return ExitCode.OK;
    }
    terminal.err().println("Building and packaging ackmark (about a minute)…");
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
    taken.forEach(
        file -> terminal.note(file + " was not installed by ackmark, so it was not overwritten."));
    Path folder = installation.command().getParent();
    if (Arrays.stream(System.getenv().getOrDefault("PATH", "").split(":", -1))
        .noneMatch(each -> Path.of(each).equals(folder))) {
      terminal.note(
          "PATH does not include "
              + folder
              + "; add that directory to PATH, or run ackmark by its full path.");
    }
  }

  private static Path absolute(Path prefix) {
    return prefix.toAbsolutePath().normalize();
  }
}
