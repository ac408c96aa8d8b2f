package dev.drover.takeover;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Which members cannot reach their {@code reach} address, or their device. */
enum Outage {
  NONE(Set.of(), Set.of()),
  SWITCH(Set.of(Name.A, Name.B), Set.of(Name.A, Name.B)),

  /** The devices have a network of their own. */
  SWITCH_BUT_NOT_DEVICES(Set.of(Name.A, Name.B), Set.of()),
  DEVICES(Set.of(), Set.of(Name.A, Name.B)),
  PORT_OF_A(Set.of(Name.A), Set.of(Name.A)),
  PORT_OF_B(Set.of(Name.B), Set.of(Name.B)),
  DEVICE_OF_A(Set.of(), Set.of(Name.A)),
  DEVICE_OF_B(Set.of(), Set.of(Name.B));

  private final Set<Name> withoutNetwork;
  private final Set<Name> withoutDevice;

  Outage(Set<Name> withoutNetwork, Set<Name> withoutDevice) {
    this.withoutNetwork = withoutNetwork;
    this.withoutDevice = withoutDevice;
  }

  boolean leavesNetwork(Name member) {
    return !withoutNetwork.contains(member);
  }

  boolean leavesDevice(Name member) {
    return !withoutDevice.contains(member);
  }

  /** Returns the member that it hits alone; null if it treats both alike. */
  @Nullable Name victim() {
    return withoutDevice.size() == 1 ? withoutDevice.iterator().next() : null;
  }

  /** Returns what can remain of it. A switch can return port by port. */
  List<Outage> recoveries() {
    return switch (this) {
      case NONE -> List.of();
      case SWITCH -> List.of(NONE, PORT_OF_A, PORT_OF_B);
      default -> List.of(NONE);
    };
  }
}
