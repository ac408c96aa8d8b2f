package dev.drover.model.status;

import dev.drover.model.config.Secrets;
import dev.drover.model.fact.ValueParser;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the last values of one node's transient attributes, including erased ones. Secrets and the
 * cluster's own attributes are left out.
 *
 * @param values by the name of the attribute
 */
public record RememberedAttributes(Map<String, Value> values) {
  /**
   * The number of attributes that are kept of each node. A further one replaces the erased
   * attribute with the oldest value, and is not kept if none is erased.
   */
  public static final int MAX_COUNT = 64;

  /** The maximum length of a name and of a value; longer attributes are not kept. */
  public static final int MAX_LENGTH = 128;

  static final RememberedAttributes NONE = new RememberedAttributes(Map.of());

  /**
   * The last value of an attribute.
   *
   * @param changedAt when the attribute got this value, in milliseconds since 1970
   * @param erasedAt when it was erased or its node was lost, likewise; 0 if it is still valid
   * @param earlierPositive the last number of at least 1 before this value; null if there was none,
   *     or if this value is one
   */
  public record Value(
      String text, long changedAt, long erasedAt, @Nullable String earlierPositive) {
    /** Creates a value that has no predecessor. */
    public static Value of(String text, long changedAt, long erasedAt) {
      return new Value(text, changedAt, erasedAt, null);
    }

    /** Returns this value if it is a number of at least 1, or else the last one that was. */
    public @Nullable String lastPositive() {
      return isPositive(text) ? text : earlierPositive;
    }

    private static boolean isPositive(String text) {
      return ValueParser.parseWholePart(text, 0) > 0;
    }

    private Value followedBy(String next, long now) {
      return new Value(next, now, 0, isPositive(next) ? null : lastPositive());
    }

    long latestTime() {
      return Math.max(changedAt, erasedAt);
    }

    /** Converts both times alike, so that the age at which the value was erased stays. */
    public Value toPresentClock(ClockLag clockLag) {
      long lag = clockLag.of(latestTime());
      return new Value(text, changedAt - lag, erasedAt == 0 ? 0 : erasedAt - lag, earlierPositive);
    }
  }

  /** Records the current attributes; returns this object if they have not changed. */
  RememberedAttributes update(NodeState node, long now, ClockLag clockLag) {
    Map<String, String> current = node.attributes();
    Map<String, Value> updated = new TreeMap<>(values);
    new TreeMap<>(current).forEach((name, text) -> record(updated, name, text, current, now));
    updated.replaceAll((name, last) -> {
      boolean isValid = current.containsKey(name) && !node.wasLost();
      // Both times of a value count on the same clock.
      long erasedAt = last.erasedAt > 0 ? last.erasedAt : now + clockLag.of(last.changedAt);
      return new Value(last.text, last.changedAt, isValid ? 0 : erasedAt, last.earlierPositive);
    });
    return updated.equals(values) ? this : new RememberedAttributes(updated);
  }

  private static void record(
      Map<String, Value> all, String name, String text, Map<String, String> current, long now) {
    Value last = all.get(name);
    if (last != null && last.text.equals(text)) {
      return; // even after a reboot, the same value is no progress
    }
    if (!isKept(name, text)) {
      all.remove(name);
    } else if (last != null) {
      all.put(name, last.followedBy(text, now));
    } else if (all.size() < MAX_COUNT || removeOldestErased(all, current)) {
      all.put(name, Value.of(text, now, 0));
    }
  }

  /** Whether an attribute is short enough, has no secret, and is not one of the cluster's own. */
  public static boolean isKept(String name, String text) {
    return name.length() <= MAX_LENGTH
        && text.length() <= MAX_LENGTH
        && !isClusterAttribute(name)
        && !Secrets.isSecretName(name)
        && Secrets.maskValue(name, text).equals(text);
  }

  /** Whether the cluster sets an attribute for itself, such as a fail count. */
  public static boolean isClusterAttribute(String name) {
    return name.equals("shutdown")
        || Stream.of(
                FailCount.PREFIX,
                FailCount.LAST_FAILURE_PREFIX,
                FailureTimes.PREFIX,
                "#digests-",
                "#check-",
                ClientNetworkReport.ATTRIBUTE,
                "#node-unfenced")
            .anyMatch(name::startsWith);
  }

  private static boolean removeOldestErased(Map<String, Value> all, Map<String, String> current) {
    return all.entrySet().stream()
        .filter(entry -> !current.containsKey(entry.getKey()))
        .min(Comparator.comparingLong(entry -> entry.getValue().changedAt))
        .map(oldest -> all.remove(oldest.getKey()))
        .isPresent();
  }
}
