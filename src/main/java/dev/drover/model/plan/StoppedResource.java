package dev.drover.model.plan;

/**
 * States why a primitive does not run, or why a running clone has no promoted instance.
 *
 * @param resource the id; clone instances have a number, such as {@code web:0}
 * @param name the name in sentences, which has an instance number only if other instances run
 * @param reason the reason as a clause, such as {@code n1 is in standby}
 * @param isStarting whether the primitive starts or is promoted without any change of the cluster
 * @param lacksPromotion whether this is about a clone without a promoted instance
 * @param mayStillRun whether it may have its role on a node that is lost, and is not fenced
 */
public record StoppedResource(
    String resource,
    String name,
    String reason,
    boolean isStarting,
    boolean lacksPromotion,
    boolean mayStillRun) {
  /** Creates the record of a resource that is known to lack its role. */
  public StoppedResource(
      String resource, String name, String reason, boolean isStarting, boolean lacksPromotion) {
    this(resource, name, reason, isStarting, lacksPromotion, false);
  }

  /** Returns the first sentence of the explanation. */
  public String sentence() {
    return "%s %s%s".formatted(name, state("is", "does"), ending());
  }

  /**
   * Returns the same sentence for several resources with the same reason.
   *
   * @param names the names as in a sentence, such as {@code ip and web}
   */
  public String sentenceFor(String names) {
    return "%s %s%s".formatted(names, state("are", "do"), ending());
  }

  /** Returns a copy whose sentence also names the group. */
  public StoppedResource asMemberOf(String group) {
    return name.equals(group)
        ? this
        : new StoppedResource(
            resource,
            SubjectExplanation.describeMember(name, group),
            reason,
            isStarting,
            lacksPromotion,
            mayStillRun);
  }

  private String state(String is, String does) {
    if (mayStillRun && isStarting) {
      return lacksPromotion ? "may still be promoted" : "may still run";
    } else if (mayStillRun) {
      return is + " in an unknown state";
    }
    return lacksPromotion ? is + " not promoted" : does + " not run";
  }

  private String ending() {
    return "%s: %s.".formatted(isStarting && !mayStillRun ? " yet" : "", reason);
  }
}
