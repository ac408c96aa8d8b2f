package dev.drover.scheduler.resources;

import dev.drover.model.Role;
import java.util.List;
import java.util.Map;

/** Builds the state of an active primitive. By default, it is started, managed and healthy. */
public final class PrimitiveStateBuilder {
  private final String node;
  private Role role = Role.STARTED;
  private boolean managed = true;
  private boolean failed;
  private boolean blocked;

  private PrimitiveStateBuilder(String node) {
    this.node = node;
  }

  public static PrimitiveStateBuilder activeOn(String node) {
    return new PrimitiveStateBuilder(node);
  }

  public PrimitiveStateBuilder role(Role newRole) {
    role = newRole;
    return this;
  }

  public PrimitiveStateBuilder unmanaged() {
    managed = false;
    return this;
  }

  public PrimitiveStateBuilder failed() {
    failed = true;
    return this;
  }

  public PrimitiveStateBuilder blocked() {
    blocked = true;
    return this;
  }

  public PrimitiveState build() {
    return new PrimitiveState(
        role,
        List.of(node),
        Map.of(node, role),
        managed,
        false,
        failed,
        blocked,
        false,
        false,
        null,
        null);
  }
}
