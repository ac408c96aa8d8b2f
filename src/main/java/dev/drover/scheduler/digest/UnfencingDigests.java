package dev.drover.scheduler.digest;

import dev.drover.model.fact.ParameterChange;
import dev.drover.scheduler.digest.ParameterDigests.DigestInput;
import java.util.Map;
import java.util.Set;

/**
 * Holds the digests of the fencing device that last unfenced a node.
 *
 * <p>Two node attributes store them. Each is a list of {@code device:type:digest} entries, with a
 * comma after every entry.
 *
 * @param all the entry for {@link #ALL_ATTRIBUTE}
 * @param publicDigest the entry for {@link #PUBLIC_ATTRIBUTE}
 */
public record UnfencingDigests(String all, String publicDigest) {
  /** The node attribute with digests of all parameters. */
  private static final String ALL_ATTRIBUTE = "#digests-all";

  /** The node attribute with digests that exclude private parameters. */
  private static final String PUBLIC_ATTRIBUTE = "#digests-secure";

  /**
   * Parameters that are private for every agent; the agent's own metadata is not available here.
   */
  private static final Set<String> PRIVATE_PARAMETERS = Set.of("passwd", "password", "user");

  /**
   * Computes the entries for a device from its current configuration.
   *
   * @param device the name of the fencing device
   * @param current the device's parameters on the node to unfence; operation parameters and the
   *     timeout are ignored
   */
  public static UnfencingDigests of(String device, DigestInput current) {
    HashedParameters all = new HashedParameters().add(current.parameters());
    HashedParameters secure =
        HashedParameters.withoutPrivate(all, PRIVATE_PARAMETERS, current, current.featureSet());
    String prefix = device + ":" + current.agent().type() + ":";
    return new UnfencingDigests(prefix + all.digest(), prefix + secure.digest());
  }

  /**
   * Returns whether the device's definition has changed since it unfenced a node.
   *
   * @param attributes the node's attributes
   * @return {@link ParameterChange#UNKNOWN} if the node has no digests, {@link
   *     ParameterChange#RESTART} if it has to be unfenced again, otherwise {@link
   *     ParameterChange#NONE} or {@link ParameterChange#PRIVATE_ONLY}
   */
  public ParameterChange compare(Map<String, String> attributes) {
    String recorded = attributes.get(ALL_ATTRIBUTE);
    if (recorded == null) {
      return ParameterChange.UNKNOWN;
    }
    if (recorded.contains(all)) {
      return ParameterChange.NONE;
    }
    return attributes.getOrDefault(PUBLIC_ATTRIBUTE, "").contains(publicDigest)
        ? ParameterChange.PRIVATE_ONLY
        : ParameterChange.RESTART;
  }

  /** Returns whether a node attribute stores such digests. */
  public static boolean isAttribute(String name) {
    return name.equals(ALL_ATTRIBUTE) || name.equals(PUBLIC_ATTRIBUTE);
  }
}
