package dev.drover.cli.starter;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Gives the templates the constraints between the service of a starter and earlier services. */
final class Relations {
  private final ServiceLayout layout;
  private final TemplateValues values;
  private final Set<String> hosts = new HashSet<>();
  private final Set<List<String>> orders = new HashSet<>();

  Relations(Starter starter) {
    layout = starter.layout();
    values = starter.values();
  }

  /** Keeps the service on the node of another. Call this before {@link #startAfter}. */
  void runWith(ExistingService host) {
    if (!hosts.add(host.name())) {
      return;
    }
    TemplateValues row =
        values
            .addRow("hosts")
            .put("resource", Objects.requireNonNullElse(layout.promotable(), layout.service()))
            .put("host", host.name());
    if (layout.promotable() != null) {
      row.setFlag("promoted");
    }
    if (host.isPromotable()) {
      row.setFlag("host-promoted");
    }
    if (host.isPromotable() || host.hasDisk()) {
      // What uses the primary or the disk of its own node must have ended before they leave.
      boolean isClone = layout.service().equals(layout.promotable());
      addOrder("orders", host.readyAction(), (isClone ? "promote " : "start ") + layout.service());
    }
  }

  /** Lets the service wait for another, and for the addresses of that one. */
  void startAfter(ExistingService needed) {
    // The stop of a timer waits for its job, which must not hold up the other service's failover.
    String kind = values.has("timer") ? "start-orders" : "orders";
    String start = "start " + layout.limited().get(0);
    addOrder(kind, needed.readyAction(), start);
    needed.addresses().forEach(address -> addOrder(kind, "start " + address, start));
  }

  private void addOrder(String kind, String first, String then) {
    if (orders.add(List.of(first, then))) {
      values.addRow(kind).put("first", first).put("then", then);
    }
  }
}
