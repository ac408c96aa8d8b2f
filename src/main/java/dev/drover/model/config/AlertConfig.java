package dev.drover.model.config;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Describes a program that is called for events of the cluster.
 *
 * @param path the absolute path of the program
 * @param options the options of the cluster itself, such as {@code timeout}
 * @param parameters further environment variables of the program
 * @param events the events for which it is called
 * @param attributes the node attributes whose changes it is called for; empty for all
 * @param recipients the program is called for each of them; without any it is called once
 */
public record AlertConfig(
    String id,
    String path,
    List<SettingSet> options,
    List<SettingSet> parameters,
    Set<EventKind> events,
    List<String> attributes,
    List<Recipient> recipients) {
  /** Lists the kinds of events. */
  public enum EventKind {
    /** A node joins or leaves the cluster. */
    NODES,
    /** A fencing has completed. */
    FENCING,
    /** An operation of a resource has completed. */
    RESOURCES,
    /** A transient node attribute has changed. */
    ATTRIBUTES;

    /** The events for which a program is called if none are selected. */
    public static final Set<EventKind> DEFAULT = Set.of(NODES, FENCING, RESOURCES);

    /** Returns the word for this kind in cluster files and commands. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Names someone or something that a program informs.
   *
   * @param value what the program understands, such as an address or a file
   * @param options take precedence over those of the program
   * @param parameters take precedence over those of the program
   */
  public record Recipient(
      String id, String value, List<SettingSet> options, List<SettingSet> parameters) {}
}
