package dev.drover.model;

import org.jspecify.annotations.Nullable;

/**
 * Which program manages a resource.
 *
 * @param standard {@code ocf}, {@code systemd}, {@code lsb}, {@code service}, {@code stonith},
 *     {@code compose}, …
 * @param provider the vendor directory, for OCF only
 * @param type the agent's own name
 */
public record AgentId(String standard, @Nullable String provider, String type) {
  /** Reads the form that people write, such as {@code ocf:heartbeat:IPaddr2}. */
  public static AgentId parse(String text) {
    String[] words = text.split(":", text.startsWith("ocf:") ? 3 : 2);
    return new AgentId(words[0], words.length == 3 ? words[1] : null, words[words.length - 1]);
  }

  /** True for a device that fences nodes. */
  public boolean isFenceDevice() {
    return standard.equals("stonith");
  }

  /** True if systemd runs the service. For {@code service}, an init script may do so instead. */
  public boolean mayBeUnit() {
    return standard.equals("systemd") || standard.equals("service");
  }

  /** True for a timer of systemd, whose resource includes the unit that it starts. */
  public boolean isTimer() {
    return mayBeUnit() && type.endsWith(".timer");
  }

  /** True if Compose runs the service. */
  public boolean isComposeProject() {
    return standard.equals("compose");
  }

  /** True if a node notices when something outside the cluster starts the service. */
  public boolean isWatchedWhileStopped() {
    return mayBeUnit() || isComposeProject();
  }

  /** True for the agent of connections to remote nodes. */
  public boolean isRemoteConnection() {
    return standard.equals("ocf") && "pacemaker".equals(provider) && type.equals("remote");
  }

  /** {@code ocf:heartbeat:IPaddr2}: the form that people write. */
  @Override
  public String toString() {
    return provider == null ? standard + ":" + type : standard + ":" + provider + ":" + type;
  }
}
