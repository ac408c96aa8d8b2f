package dev.drover.model.status;

/**
 * States that systemd may start a unit because of another one.
 *
 * @param unit the full name of the unit that is started
 * @param starter the full name of the other unit
 */
public record UnitStarter(String unit, Relation relation, String starter) {
  /** The dependencies by which one unit starts another. */
  public enum Relation {
    WANTS("WantedBy", "Wants="),
    REQUIRES("RequiredBy", "Requires="),
    BINDS_TO("BoundBy", "BindsTo="),
    UPHOLDS("UpheldBy", "Upholds="),
    ON_FAILURE("OnFailureOf", "OnFailure="),
    ON_SUCCESS("OnSuccessOf", "OnSuccess="),
    /** A socket, timer, path or automount unit. */
    TRIGGERS("TriggeredBy", "trigger");

    private final String property;

    private final String label;

    Relation(String property, String label) {
      this.property = property;
      this.label = label;
    }

    /** Returns the property of the started unit that lists the others. */
    public String property() {
      return property;
    }
  }

  /** Returns the other unit with its setting, such as {@code exporter.service (Wants=)}. */
  public String describeStarter() {
    return "%s (%s)".formatted(starter, relation.label);
  }
}
