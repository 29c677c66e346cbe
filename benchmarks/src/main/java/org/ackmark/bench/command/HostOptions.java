package org.ackmark.bench.command;

import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.replicas.HostSource;
import org.ackmark.bench.replicas.spec.Hosts;
import org.ackmark.bench.replicas.spec.Login;
import picocli.CommandLine.Option;

/** Command-line options that name the other hosts of the replicas. */
public final class HostOptions {
  static final String SSH = "--ssh";
  private static final String HOSTS = "--hosts";

  @Option(
      names = SSH,
      paramLabel = "HOSTS",
      description =
          "Run the replicas on these hosts, each written [USER@]HOST[=ADDRESS][:DIR], such as"
              + " db2:/mnt/a,db3:/mnt/a. With ADDRESS, replication uses that address of the host,"
              + " and only ssh uses HOST. Ackmark copies itself there with ssh, and removes its"
              + " data afterwards. The hosts need no Java.")
  private String logins; // read late, because a stored run has a placeholder here

  @Option(
      names = HOSTS,
      description =
          "Run the replicas on the hosts in this YAML file. Start ackmark quorum node on each of"
              + " them first.")
  private Path file;

  private HostSource source; // null until it is read

  /**
   * Returns the hosts, always as the same object.
   *
   * @throws UsageException if the logins or the file are invalid
   */
  public HostSource source() {
    requireOnlyOne();
    if (source == null) {
      source =
          logins == null
              ? HostSource.listed(Optional.ofNullable(file).map(Hosts::read))
              : HostSource.of(OptionValues.read(SSH, logins, Login::parseAll));
    }
    return source;
  }

  boolean given() {
    return bySsh() || file != null;
  }

  public boolean bySsh() {
    return logins != null;
  }

  /** Returns the file of {@code --hosts}; null if there is none. */
  Path file() {
    requireOnlyOne();
    return file;
  }

  private void requireOnlyOne() {
    if (logins != null && file != null) {
      throw new UsageException("--ssh and --hosts are mutually exclusive; specify only one");
    }
  }

  /** Returns the name of the option that was given, for messages. */
  public String name() {
    return bySsh() ? SSH : HOSTS;
  }

  /** Returns that option with its value. */
  String words() {
    return name() + " " + (bySsh() ? logins : file);
  }
}
