package dev.drover.change;

import dev.drover.state.ConfigurationOverride;

/** A mode of a node, which an attribute turns on. */
public enum NodeMode {
  STANDBY("standby", "on"),
  MAINTENANCE("maintenance", "true");

  private final String attribute;
  private final String overrideValue;

  NodeMode(String attribute, String overrideValue) {
    this.attribute = attribute;
    this.overrideValue = overrideValue;
  }

  public String attribute() {
    return attribute;
  }

  /** Returns the override that turns the mode on, or its removal. */
  ConfigurationOverride toOverride(String node, boolean isOn) {
    return new ConfigurationOverride(
        ConfigurationOverride.Kind.NODE_ATTRIBUTE, node, attribute, isOn ? overrideValue : null);
  }
}
