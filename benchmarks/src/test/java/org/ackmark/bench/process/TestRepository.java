package org.ackmark.bench.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A Git repository that a test fills. */
public record TestRepository(Path top) {
  public static TestRepository in(Path folder) throws IOException {
    TestRepository repository = new TestRepository(Files.createDirectories(folder).toRealPath());
    repository.git("init", "--quiet");
    return repository;
  }

  public String git(String... words) throws IOException {
    List<String> command = new ArrayList<>(List.of("git", "-c", "user.name=a"));
    command.addAll(List.of("-c", "user.email=a@b", "-c", "protocol.file.allow=always"));
    command.addAll(List.of(words));
    return Tool.of(command, Duration.ofMinutes(1))
        .in(top)
        .without(Repository.REDIRECTING)
        .runAsIo()
        .strip();
  }

  /** Commits all files, and returns the commit. */
  public String commit() throws IOException {
    git("add", "--all");
    git("commit", "--quiet", "--allow-empty", "--message", "change");
    return git("rev-parse", "HEAD");
  }

  public String commit(String file, String text) throws IOException {
    Files.writeString(top.resolve(file), text);
    return commit();
  }
}
