package dev.drover.model.status;

import dev.drover.model.fact.ValueParser;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What a member says about the clients' network, in a transient attribute. It reports its own loss,
 * or else confirms that its network works despite the losses of others. Without a loss there are no
 * reports.
 *
 * @param daemonStartId the daemon that reports. The attribute outlasts it, but then counts no more
 * @param loss null if the member has the network
 * @param kept the ids of the losses since before which the member's network has worked
 * @param regained the ids of the other losses that the member has seen while its network worked
 */
public record ClientNetworkReport(
    String daemonStartId, @Nullable Loss loss, Set<String> kept, Set<String> regained) {
  public static final String ATTRIBUTE = "#client-network";

  /**
   * A loss of the clients' network.
   *
   * @param id tells it from all other losses in the cluster; without spaces and commas
   * @param ageMs how long before the report it began
   * @param interfaceName the interface without a carrier; empty if the {@code reach} addresses are
   *     silent instead
   */
  public record Loss(String id, long ageMs, String interfaceName) {
    /** Describes what the member has observed. */
    public String evidence() {
      return interfaceName.isEmpty()
          ? "its `reach` addresses no longer answer"
          : "its interface " + interfaceName + " has no carrier";
    }
  }

  /** Returns the report of a member's present daemon; empty if it has none, or is not online. */
  public static Optional<ClientNetworkReport> of(NodeState node) {
    String text = node.attributes().get(ATTRIBUTE);
    if (text == null || !node.belongsToCluster()) {
      return Optional.empty();
    }
    return Optional.of(parse(text))
        .filter(report -> report.daemonStartId.equals(node.get(NodeFlag.DAEMON_START_ID)));
  }

  /** Returns the present losses by the name of their member. */
  public static Map<String, Loss> lossesIn(ReportedClusterStatus status) {
    Map<String, Loss> losses = new TreeMap<>();
    for (NodeState node : status.nodes()) {
      of(node).map(ClientNetworkReport::loss).ifPresent(loss -> losses.put(node.name(), loss));
    }
    return losses;
  }

  /** Reads the value of the attribute, and ignores what it does not understand. */
  public static ClientNetworkReport parse(String text) {
    Map<String, String> fields = new HashMap<>();
    for (String word : text.split(" ", -1)) {
      String[] field = word.split("=", 2);
      if (field.length == 2 && !field[1].isEmpty()) {
        fields.put(field[0], field[1]);
      }
    }
    String lossId = fields.get("lost");
    long ageMs = Math.max(0, ValueParser.parseLong(fields.getOrDefault("age-ms", ""), 0));
    return new ClientNetworkReport(
        fields.getOrDefault("daemon", ""),
        lossId == null ? null : new Loss(lossId, ageMs, fields.getOrDefault("interface", "")),
        parseIds(fields.get("kept")),
        parseIds(fields.get("regained")));
  }

  private static Set<String> parseIds(@Nullable String text) {
    return text == null ? Set.of() : Set.copyOf(List.of(text.split(",", -1)));
  }

  /** Returns the value of the attribute; empty if there is nothing to report. */
  public String text() {
    List<String> fields = new ArrayList<>();
    if (loss != null) {
      fields.add("lost=" + loss.id());
      fields.add("age-ms=" + loss.ageMs());
      fields.add("interface=" + loss.interfaceName());
    }
    if (!kept.isEmpty()) {
      fields.add("kept=" + String.join(",", new TreeSet<>(kept)));
    }
    if (!regained.isEmpty()) {
      fields.add("regained=" + String.join(",", new TreeSet<>(regained)));
    }
    return fields.isEmpty() ? "" : String.join(" ", fields) + " daemon=" + daemonStartId;
  }

  /** Whether a value of the attribute says the same, apart from the age of a loss. */
  public boolean isStatedBy(String text) {
    return withoutAge().text().equals(parse(text).withoutAge().text());
  }

  private ClientNetworkReport withoutAge() {
    return loss == null
        ? this
        : new ClientNetworkReport(
            daemonStartId, new Loss(loss.id(), 0, loss.interfaceName()), kept, regained);
  }

  /** Returns the event for a change of the attribute; empty unless a loss begins or ends. */
  public static Optional<String> describeChange(String node, String before, String after) {
    Loss former = parse(before).loss();
    Loss present = parse(after).loss();
    if (former == null && present != null) {
      return Optional.of(node + " has lost the clients' network: " + present.evidence());
    }
    return former != null && present == null
        ? Optional.of(node + " no longer reports a loss of the clients' network")
        : Optional.empty();
  }
}
