package dev.drover.model;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the packaged table {@code agents.properties}, which describes particular agents. */
public final class AgentTable {
  private static final ResourceBundle ROWS =
      ResourceBundle.getBundle("dev.drover.agents", Locale.ROOT);

  private static final Map<String, List<Pattern>> PATTERNS = new ConcurrentHashMap<>();

  private AgentTable() {}

  /**
   * Whether a row lists an agent.
   *
   * @param name the full name, such as {@code ocf:heartbeat:IPaddr2}
   * @param type the last part of the name
   */
  public static boolean lists(Enum<?> row, String name, String type) {
    return PATTERNS.computeIfAbsent(row.name(), AgentTable::compile).stream()
        .anyMatch(each -> each.matcher(each.pattern().contains(":") ? name : type).matches());
  }

  private static List<Pattern> compile(String row) {
    return Stream.of(ROWS.getString(row).split(" +")).map(Pattern::compile).toList();
  }

  /** Returns the parameter with the address that an agent adds. */
  public static Optional<String> findAddressParameter(String type) {
    return find("address-parameter." + type);
  }

  /** Returns the template of the mount point or device that an agent provides. */
  public static Optional<String> findStoragePath(String type) {
    return find("storage-path." + type);
  }

  /** Returns the template of another path that an agent creates. */
  public static Optional<String> findCreatedPath(String type) {
    return find("created-path." + type);
  }

  private static Optional<String> find(String key) {
    return ROWS.containsKey(key) ? Optional.of(ROWS.getString(key)) : Optional.empty();
  }
}
