package dev.drover.model.status;

import dev.drover.model.AgentId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * States that a service may be active on a node. Claims are flags of their node, so they outlast
 * its operation history.
 *
 * @param resource the name that the agent gets; only instances of unique clones have a number
 * @param digest the digest of the agent's parameters; empty if it is not known
 */
public record Claim(
    String resource, boolean isPromoted, Evidence evidence, AgentId agent, String digest) {
  /** The prefix of all flags of the safety gate. */
  public static final String FLAG_PREFIX = "gate-";

  private static final String PREFIX = FLAG_PREFIX + "claim";

  /** What the latest operation has shown. */
  public enum Evidence {
    /** An operation has begun that may start or find the service. */
    UNVERIFIED,
    /** The node has left while people may have started or promoted the service by hand. */
    UNATTENDED,
    /** The same, and the resource has been managed again since, at least on other nodes. */
    UNCHECKED,
    RUNNING,
    FAILED;

    /** Whether only people can have started the service. */
    public boolean isManual() {
      return this == UNATTENDED || this == UNCHECKED;
    }

    /** Whether an operation has found or left the service active. */
    public boolean isObserved() {
      return this == RUNNING || this == FAILED;
    }
  }

  /** Whether the resources of an agent have claims. Fencing devices and connections have none. */
  public static boolean appliesTo(AgentId agent) {
    return !agent.isFenceDevice() && !agent.isRemoteConnection();
  }

  /** Returns the claims of the matching primitives in the flags of a node. */
  static List<Claim> of(Map<String, String> flags, Predicate<String> primitives) {
    List<Claim> claims = new ArrayList<>();
    flags.forEach((flag, value) -> {
      int dash = flag.startsWith(PREFIX) ? flag.indexOf('-', PREFIX.length()) : -1;
      if (dash >= 0 && primitives.test(flag.substring(dash + 1))) {
        String number = flag.substring(PREFIX.length(), dash);
        claims.add(parse(new InstanceName(flag.substring(dash + 1), number).toString(), value));
      }
    });
    return claims;
  }

  /** Finds the claim of a resource in the flags of a node. */
  static @Nullable Claim find(Map<String, String> flags, String resource) {
    String value = flags.get(flagOf(resource));
    return value == null ? null : parse(resource, value);
  }

  /** Removes the claim of a resource from the flags of a node. */
  public static void release(Map<String, String> flags, String resource) {
    flags.remove(flagOf(resource));
  }

  /** Removes all claims from the flags of a node. */
  public static void releaseAll(Map<String, String> flags) {
    flags.keySet().removeIf(flag -> flag.startsWith(PREFIX));
    flags.remove(NodeFlag.CONFIGURED_AT_REMOVAL.name());
    flags.remove(NodeFlag.CONFIGURED_AT_SHUTDOWN.name());
  }

  /** Writes this claim to the flags of a node. */
  public void addTo(Map<String, String> flags) {
    flags.put(flagOf(resource), isPromoted + " " + evidence + " " + digest + " " + agent);
  }

  /** Returns the name of the configured primitive. */
  public String primitive() {
    return InstanceName.primitiveOf(resource);
  }

  /** Returns a copy with another role and other evidence. */
  public Claim with(boolean promoted, Evidence newEvidence) {
    return new Claim(resource, promoted, newEvidence, agent, digest);
  }

  /** Whether another claim has the same agent and parameters, as after a rename. */
  public boolean isSameService(Claim other) {
    return agent.equals(other.agent) && (digest.isEmpty() || digest.equals(other.digest));
  }

  private static Claim parse(String resource, String value) {
    String[] words = value.split(" ", 4);
    return new Claim(
        resource,
        Boolean.parseBoolean(words[0]),
        Evidence.valueOf(words[1]),
        AgentId.parse(words[3]),
        words[2]);
  }

  /** Avoids a colon, as the names in stored data do. */
  private static String flagOf(String resource) {
    InstanceName name = InstanceName.parse(resource);
    return PREFIX + name.number() + "-" + name.primitive();
  }
}
