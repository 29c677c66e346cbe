package org.ackmark.results.model;

/**
 * The result of one environment check by {@code ackmark doctor}, such as whether the directory is
 * on a real disk.
 *
 * @param id stable name of the check, for filters and documents
 * @param severity whether it matters
 * @param title the finding in one line
 * @param evidence what was read, and where
 * @param fix what to do about it; absent if there is nothing to do
 * @param node the follower whose host was checked, with which the title then begins; absent for the
 *     machine that measures. Since 1.4
 * @param fact what other code concludes from it, beyond its severity. Since 1.6
 */
public record Finding(
    String id,
    Severity severity,
    String title,
    String evidence,
    String fix,
    String node,
    Fact fact) {
  /** The id of the warning that stands in for the findings of a follower's host. */
  public static final String NOT_EXAMINED = "H03";

  public enum Severity {
    /** No problem was found. */
    OK,
    /** Results are affected; the run continues. */
    WARNING,
    /** Results would be misleading; the run does not start. */
    REFUSAL
  }

  /** What a check has established that its id and severity do not tell. */
  public enum Fact {
    NONE,
    SYNCS_REACH_DEVICE,
    /** Syncs are too fast only for a spinning disk, which virtual disks claim to be. */
    DISK_CLAIMS_TO_ROTATE
  }

  public Finding {
    Checks.text("id", id);
    Checks.present("severity", severity);
    Checks.text("title", title);
    Checks.text("evidence", evidence);
    fact = fact == null ? Fact.NONE : fact;
  }

  /** Creates a finding about the machine that measures. */
  public Finding(String id, Severity severity, String title, String evidence, String fix) {
    this(id, severity, title, evidence, fix, null, Fact.NONE);
  }

  /** Returns the warning that the doctor has not seen a follower's host. */
  public static Finding notExamined(String node, String why, String fix) {
    return new Finding(NOT_EXAMINED, Severity.WARNING, "the host was not examined", why, fix)
        .on(node);
  }

  /** Returns this finding of a follower's own doctor as the leader shows and stores it. */
  public Finding on(String follower) {
    return new Finding(id, severity, follower + ": " + title, evidence, fix, follower, fact);
  }
}
