package org.ackmark.results.model;

/**
 * One of the builds or configurations that a run measures side by side.
 *
 * @param name the value of the field {@code arm} in its observations
 * @param build what was measured, such as a commit or a jar's name
 * @param handicap how it was slowed down on purpose; absent if it was not
 * @param git the commit of that build, which is the user's if two builds of a plugin are compared;
 *     absent if it is not known. Since 1.4
 */
public record Arm(String name, Role role, String build, String handicap, Run.Git git) {

  public enum Role {
    /** The reference that the other arms are compared with. */
    BASE,
    /** A second copy of the base; its difference from the base is noise. */
    CONTROL,
    /** The build or configuration under test. */
    CANDIDATE
  }

  public Arm {
    Checks.text("name", name);
    Checks.present("role", role);
    Checks.text("build", build);
  }

  /** Creates an arm whose commit is not known. */
  public Arm(String name, Role role, String build, String handicap) {
    this(name, role, build, handicap, null);
  }
}
