package org.ackmark.results;

/**
 * The result of one environment check by {@code ackmark doctor}, such as whether the directory is
 * on a real disk.
 *
 * @param id stable name of the check, for filters and documents
 * @param severity whether it matters
 * @param title the finding in one line
 * @param evidence what was read, and where
 * @param fix what to do about it; absent if there is nothing to do
 */
public record Finding(String id, Severity severity, String title, String evidence, String fix) {

  public enum Severity {
    /** No problem was found. */
    OK,
    /** Results are affected; the run continues. */
    WARNING,
    /** Results would be misleading; the run does not start. */
    REFUSAL
  }

  public Finding {
    Checks.text("id", id);
    Checks.present("severity", severity);
    Checks.text("title", title);
    Checks.text("evidence", evidence);
  }
}
