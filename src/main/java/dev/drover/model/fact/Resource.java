package dev.drover.model.fact;

import dev.drover.model.CheckOptions;
import dev.drover.model.ResourceKind;
import dev.drover.model.RoleCommand;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;
import java.util.Map;

/**
 * Describes a primitive, group, clone or bundle. A clone has one such fact, and each of its
 * instances has another.
 *
 * @param id the unique id; an instance carries a number, such as {@code web:0}
 * @param baseName the resource's name without instance number
 * @param kind the kind of the resource
 * @param instance the instance number, from 0; −1 if it is not an instance
 * @param failCountName the name under which its failures are counted; it has an instance number
 *     only in a globally unique clone
 * @param parent the group, clone or bundle directly around it; empty if none
 * @param outermost the outermost group or clone around it, or the resource itself
 * @param standard the agent standard, such as {@code ocf} or {@code stonith}; empty for a group,
 *     clone or bundle
 * @param removed whether it is no longer configured, or is an instance of a clone in excess of
 *     {@code clone-max}
 * @param anonymous whether it is an instance of a clone whose instances do not differ
 * @param promotable whether it is inside a promotable clone; false for the clone itself
 * @param remoteConnection whether it is a connection to a remote node
 * @param options its options by name, including those that it inherits from its group or clone and
 *     from the configured resource defaults
 */
@InputFact(from = Stage.ASSESS)
public record Resource(
    @InstanceId String id,
    String baseName,
    ResourceKind kind,
    int instance,
    String failCountName,
    @InstanceId String parent,
    String outermost,
    String standard,
    boolean removed,
    boolean anonymous,
    boolean promotable,
    boolean remoteConnection,
    Map<String, String> options)
    implements HasOptions {
  /** Begins the options that hold the settings of health checks. */
  public static final String CHECK_PREFIX = CheckOptions.PREFIX;

  /** Uses only the id, which is unique, because facts are looked up very often. */
  @Override
  public int hashCode() {
    return id.hashCode();
  }

  public boolean isPrimitive() {
    return kind == ResourceKind.PRIMITIVE;
  }

  /** Whether the resource has health checks that can fail its monitor. */
  public boolean hasChecks() {
    return options.keySet().stream().anyMatch(name -> CheckOptions.canFailMonitor(name, options));
  }

  /** Whether one of its checks would set this {@code #health-} attribute as a check of a node. */
  public boolean setsHealthAttribute(String attribute) {
    String prefix = attribute.replace("#health-", CHECK_PREFIX) + ".";
    return options.keySet().stream().anyMatch(name -> name.startsWith(prefix));
  }

  /** Whether one of its health checks requires a value to rise. */
  public boolean hasProgressCheck() {
    return options.keySet().stream()
        .anyMatch(name -> name.startsWith(CHECK_PREFIX) && name.endsWith(".advances-within"));
  }

  /** Whether it has health checks that can fail the monitor of an unpromoted instance. */
  public boolean hasChecksWhileUnpromoted() {
    return options.keySet().stream()
        .filter(name -> CheckOptions.canFailMonitor(name, options))
        .map(name -> name.substring(0, name.lastIndexOf('.')) + ".role")
        .anyMatch(role -> !"Promoted".equals(options.get(role)));
  }

  /** Whether configured role commands promote and demote the resource, instead of its agent. */
  public boolean hasRoleCommands() {
    return has(RoleCommand.QUERY.option());
  }

  public boolean isClone() {
    return kind == ResourceKind.CLONE;
  }

  public boolean isGroup() {
    return kind == ResourceKind.GROUP;
  }

  @Override
  public String toString() {
    return "resource " + id;
  }
}
