package dev.drover.model.status;

import dev.drover.model.signer.DataDirectory;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a node has found out about the database of a running signer or follower. The node reports it
 * in a transient attribute.
 *
 * @param detail the other directory, or why the node cannot tell; otherwise empty
 */
public record DatabaseUse(Kind kind, String detail) {
  public static final DatabaseUse CONFIRMED = new DatabaseUse(Kind.CONFIRMED, "");
  public static final DatabaseUse CLOSED = new DatabaseUse(Kind.CLOSED, "");

  private static final String ATTRIBUTE_PREFIX = "#database-";

  /** Lists the results. */
  public enum Kind {
    /** The client has the database in the {@link DataDirectory} open, and no other. */
    CONFIRMED,
    /** It has a database in another directory open. */
    ELSEWHERE,
    /** It does not have the database open. */
    CLOSED,
    /** The node cannot look at the client's files. */
    UNKNOWN
  }

  public static DatabaseUse elsewhere(String directory) {
    return new DatabaseUse(Kind.ELSEWHERE, directory);
  }

  public static DatabaseUse unknown(String reason) {
    return new DatabaseUse(Kind.UNKNOWN, reason);
  }

  /** Returns the name of the attribute for a primitive, or one of its instances. */
  public static String attributeOf(String resource) {
    return ATTRIBUTE_PREFIX + InstanceName.primitiveOf(resource);
  }

  /** Returns what a node reports about a primitive; empty if that does not run there. */
  public static Optional<DatabaseUse> of(String primitive, NodeState node) {
    String[] parts = node.attributes().getOrDefault(attributeOf(primitive), "").split(" ", 2);
    return Stream.of(Kind.values())
        .filter(kind -> kind.name().equalsIgnoreCase(parts[0]))
        .findFirst()
        .filter(kind -> !node.claims(primitive::equals).isEmpty())
        .map(kind -> new DatabaseUse(kind, parts.length > 1 ? parts[1] : ""));
  }

  /** Returns the value of the attribute. */
  public String toAttribute() {
    return (kind.name().toLowerCase(Locale.ROOT) + " " + detail).strip();
  }

  /** Whether the client is known not to use the database. */
  public boolean isMismatch() {
    return kind == Kind.ELSEWHERE || kind == Kind.CLOSED;
  }

  /** Describes a mismatch as a clause. */
  public String describeMismatch(String primitive, String node, String directory) {
    return kind == Kind.ELSEWHERE
        ? "%s on %s has its database in %s, not in %s".formatted(primitive, node, detail, directory)
        : "%s on %s has no database open in %s".formatted(primitive, node, directory);
  }
}
