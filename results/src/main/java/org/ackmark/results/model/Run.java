package org.ackmark.results.model;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * The configuration and status of a benchmark run, stored in {@code run.json}.
 *
 * <p>The file is first written when the run starts, with the status "interrupted". It is rewritten
 * with the final status when the run ends. If the run is killed, the file is not rewritten, so the
 * status correctly remains "interrupted".
 *
 * @param schemaVersion version of the format of all files of the run
 * @param methodVersion version of the measuring method; runs of different versions are not compared
 * @param toolVersion version of Ackmark
 * @param id name of the run, which is also the name of its directory
 * @param status whether it completed
 * @param reason why it is not complete; absent if it is, or if it was killed
 * @param profileName name of the profile
 * @param profile the effective value of every profile key
 * @param seed seed of every random choice; keep it below 2^53, or JavaScript tools round it
 * @param command the command line, as a list of arguments
 * @param git the commit that Ackmark was built from; absent outside a checkout
 * @param startedAt when it began
 * @param endedAt when it ended; absent if it was killed, or is still running
 * @param arms the builds or configurations that the run compared; absent if it measured only one
 * @param objectives the objectives and their outcomes; absent if there were none, or if the run has
 *     not ended
 * @param logGit the commit of the measured third-party log, or of its candidate if two builds were
 *     compared; absent if it is not known. Since 1.4
 * @param outOfTime true if its time limit ended the measurements, and otherwise absent. Since 1.6
 */
@RecordBuilder
public record Run(
    SchemaVersion schemaVersion,
    int methodVersion,
    String toolVersion,
    String id,
    RunStatus status,
    String reason,
    String profileName,
    JsonNode profile,
    long seed,
    List<String> command,
    Git git,
    Instant startedAt,
    Instant endedAt,
    List<Arm> arms,
    List<Objective> objectives,
    Git logGit,
    Boolean outOfTime)
    implements RunBuilder.With {

  /** A commit by its full hash; {@code dirty} if the checkout had uncommitted changes. */
  public record Git(String commit, boolean dirty) {
    public Git {
      Checks.text("commit", commit);
    }
  }

  public Run {
    Checks.present("schemaVersion", schemaVersion);
    Checks.atLeast(1, "methodVersion", methodVersion);
    Checks.text("toolVersion", toolVersion);
    Checks.text("id", id);
    Checks.present("status", status);
    reason = reason == null && status == RunStatus.FAILED ? "no reason was stored" : reason;
    Checks.text("profileName", profileName);
    profile = Checks.present("profile", profile).deepCopy();
    command = List.copyOf(Checks.present("command", command));
    Checks.present("startedAt", startedAt);
    arms = arms == null || arms.isEmpty() ? null : List.copyOf(arms);
    objectives = objectives == null || objectives.isEmpty() ? null : List.copyOf(objectives);
  }

  /** Returns a run that has just started; {@code git} may be null. */
  public static Run started(
      String id,
      int methodVersion,
      String toolVersion,
      String profileName,
      JsonNode profile,
      long seed,
      List<String> command,
      Git git,
      Instant startedAt) {
    return RunBuilder.builder()
        .schemaVersion(SchemaVersion.CURRENT)
        .methodVersion(methodVersion)
        .toolVersion(toolVersion)
        .id(id)
        .status(RunStatus.INTERRUPTED)
        .profileName(profileName)
        .profile(profile)
        .seed(seed)
        .command(command)
        .git(git)
        .startedAt(startedAt)
        .build();
  }

  /** Returns a copy that has ended; {@code reason} is null if it is complete. */
  public Run ended(RunStatus status, String reason, Instant endedAt) {
    return with().status(status).reason(reason).endedAt(endedAt).build();
  }

  /** Returns the commit of the measured log, or else Ackmark's; null if neither is known. */
  public Git measuredGit() {
    return logGit == null ? git : logGit;
  }

  /**
   * Returns the metric by which a point is judged: the one declared in the profile before anything
   * ran. A benchmark without commits has its own rate or time in place of commits per second, and a
   * load with a fixed rate its response time.
   */
  public Metric primaryMetric(Point point) {
    Metric declared = point.jmhMetric().orElseGet(() -> primaryMetric(point.variant()));
    boolean rate = declared == Metric.COMMITS_PER_SECOND;
    return switch (point.benchmark()) {
      case Point.LOAD -> Metric.RESPONSE_P99_NS;
      case "recovery" -> Metric.RECOVERY_NS;
      case "snapshot" -> Metric.SNAPSHOT_NS;
      case "store-reopen" -> Metric.REOPEN_NS;
      case "append" -> rate ? Metric.APPENDS_PER_SECOND : declared;
      case "store-get" -> rate ? Metric.GETS_PER_SECOND : declared;
      case "store-scan" -> rate ? Metric.SCANS_PER_SECOND : declared;
      default -> declared;
    };
  }

  /** Returns the metric that the profile declares for a variant, else commits per second. */
  public Metric primaryMetric(String variant) {
    for (JsonNode declared : profile.path("variants")) {
      if (declared.path("label").asString("").equals(variant)) {
        return Metric.labelled(declared.path("primaryMetric").asString(""))
            .orElse(Metric.COMMITS_PER_SECOND);
      }
    }
    return Metric.COMMITS_PER_SECOND;
  }

  /**
   * Returns whether the run reports measurements. If not, it only shows that each variant works.
   */
  public boolean claimsFigures() {
    return !profile.path("figures").asString("").equals("none");
  }

  public List<Arm> arms(Arm.Role role) {
    return arms == null ? List.of() : arms.stream().filter(arm -> arm.role() == role).toList();
  }

  /** Returns a copy of the profile, because a JSON tree is mutable. */
  @Override
  public JsonNode profile() {
    return profile.deepCopy();
  }

  /** Returns the variant behind a label of the profile, or the label itself if there is none. */
  public String variantOf(String label) {
    for (var setup : profile.path("variants")) {
      if (setup.path("label").asString("").equals(label)) {
        return setup.path("variant").asString(label);
      }
    }
    return label;
  }
}
