package dev.drover.format;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Says where an option has an effect.
 *
 * @param target what must have the option, or inherit it
 * @param prerequisite null if the option depends on no cluster option
 * @param replacement what to do in place of setting it elsewhere; null if it is just to be removed
 * @param protects whether it keeps a service from running or signing twice
 */
public record OptionUse(
    Target target,
    @Nullable Prerequisite prerequisite,
    @Nullable String replacement,
    boolean protects) {

  /**
   * A cluster option without which another option has no effect.
   *
   * @param values those that suffice; empty for all but false and 0
   */
  public record Prerequisite(String option, List<String> values) {}

  /** Lists the parts of a scope to which an option can be limited. */
  public enum Target {
    EVERYWHERE("its scope"),
    NOWHERE("Pacemaker"),
    SIMULATED_CIB("the simulation of a CIB"),
    SERVICE("a service"),
    UNIT("a systemd unit"),
    UNIT_OR_SCRIPT("a systemd unit or an init script"),
    OCF_AGENT("a resource with an OCF agent"),
    FENCE_DEVICE("a fencing device"),
    SIGNER("a signer with a handover"),
    SINGLE_PRIMITIVE("a primitive that sets it itself, and is not cloned"),
    GUEST_MACHINE("a primitive that sets it beside `remote-node`"),
    CLONE("a clone"),
    CLONED_RESOURCE("a clone, or a bundle with a resource inside"),
    PROMOTABLE_CLONE("a clone with `promotable: true`"),
    RECURRING_OPERATION("an operation with an interval"),
    REMOTE_NODE("a remote or guest node");

    private final String description;

    Target(String description) {
      this.description = description;
    }

    /** Returns the target with this name in the catalogue. */
    static Target ofLabel(String label) {
      return valueOf(label.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    /** Returns the end of a sentence that begins with "it applies only to". */
    public String description() {
      return description;
    }
  }
}
