package dev.drover.devices;

import java.util.Arrays;
import java.util.Optional;

/** An action of the FenceAgentAPI. */
public enum FenceAgentAction {
  ON("on"),
  OFF("off"),
  REBOOT("reboot"),
  STATUS("status"),
  MONITOR("monitor"),
  LIST("list"),
  METADATA("metadata"),
  VALIDATE_ALL("validate-all");

  private final String apiName;

  FenceAgentAction(String apiName) {
    this.apiName = apiName;
  }

  /** Returns the action's name in the FenceAgentAPI. A device may have another name for it. */
  public String apiName() {
    return apiName;
  }

  /** Finds an action by its name in the FenceAgentAPI. */
  public static Optional<FenceAgentAction> of(String apiName) {
    return Arrays.stream(values()).filter(action -> action.apiName.equals(apiName)).findFirst();
  }

  /** Whether the action prevents a node from doing harm. Only such actions are delayed. */
  public boolean isFencing() {
    return this == OFF || this == REBOOT;
  }
}
