package dev.drover.executor.systemd;

import java.util.Optional;
import java.util.stream.Stream;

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

    /** The property of the started unit that lists the others. */
    final String property;

    private final String label;

    Relation(String property, String label) {
      this.property = property;
      this.label = label;
    }
  }

  /** Returns the other unit with its setting, such as {@code exporter.service (Wants=)}. */
  public String describeStarter() {
    return "%s (%s)".formatted(starter, relation.label);
  }

  /** Returns the line in a node's response. Older releases disregard a line with spaces. */
  public String toLine() {
    return String.join(" ", unit, relation.property, starter);
  }

  /** Reads a line of a node's response; empty if it is about something else. */
  public static Optional<UnitStarter> parse(String line) {
    String[] words = line.split(" ", -1);
    return Stream.of(Relation.values())
        .filter(relation -> words.length == 3 && relation.property.equals(words[1]))
        .map(relation -> new UnitStarter(words[0], relation, words[2]))
        .findFirst();
  }
}
