package dev.drover.daemon.core;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds the changes of this node's private attributes that wait for a leader, so that its status
 * can show what its agents report meanwhile. On the event loop only.
 */
public final class DeferredAttributes {
  private final Map<String, @Nullable String> values = new HashMap<>();

  /** Notes a change; a null value removes the attribute. */
  public void put(String name, @Nullable String value) {
    values.put(name, value);
  }

  /** Forgets the change of an attribute, which has reached a leader or was replaced. */
  public void forget(String name) {
    values.remove(name);
  }

  public boolean isEmpty() {
    return values.isEmpty();
  }

  /** Makes the changes in a map of attributes. */
  public void applyTo(Map<String, String> attributes) {
    values.forEach((name, value) -> attributes.compute(name, (same, former) -> value));
  }
}
