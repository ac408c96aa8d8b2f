package dev.drover.model.plan;

import dev.drover.model.signer.HandoverWait;
import dev.drover.model.status.InstanceName;
import java.util.List;
import java.util.Set;

/**
 * Something that an operator has asked for, and that a hold or an overdue handover prevents.
 *
 * @param resource the name of the outermost resource that is affected, or of the signer
 * @param node the name of the node on which it stays
 * @param primitives the ids of the primitives that stay
 * @param sentence names the request and the hold, for people
 */
public record DefeatedRequest(
    Kind kind, String resource, String node, List<String> primitives, String sentence) {
  /** Lists what operators can ask for. */
  public enum Kind {
    STOP,
    STOP_ALL,
    DEMOTION,
    STANDBY,
    BAN,
    MOVE,
    TICKET,
    /** That a signer signs, which its overdue handover prevents. */
    SIGNING
  }

  /** Returns the request that an overdue handover defeats. */
  public static DefeatedRequest of(HandoverWait overdue) {
    return new DefeatedRequest(
        Kind.SIGNING,
        overdue.resource(),
        overdue.node(),
        List.of(overdue.resource()),
        overdue.describe());
  }

  public boolean isSigning() {
    return kind == Kind.SIGNING;
  }

  /** Whether a list has the same request for all these primitives, whatever hold prevents it. */
  public boolean isAmong(List<DefeatedRequest> others) {
    return others.stream()
        .anyMatch(other ->
            kind == other.kind
                && node.equals(other.node)
                && other.primitives.containsAll(primitives));
  }

  /** Whether the request is about one of these primitives, named without instance numbers. */
  public boolean concerns(Set<String> names) {
    return primitives.stream().map(InstanceName::primitiveOf).anyMatch(names::contains);
  }

  /** Returns the line that a command prints. */
  public String toWarning() {
    return "warning: " + sentence;
  }
}
