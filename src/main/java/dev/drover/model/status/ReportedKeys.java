package dev.drover.model.status;

import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The public addresses with which the clients on one node answer, by the name of the endpoint. */
public record ReportedKeys(Map<String, String> addresses) {
  public static final ReportedKeys NONE = new ReportedKeys(Map.of());

  /** Sorts the endpoints, so that equal values are stored alike. */
  public ReportedKeys {
    addresses = Collections.unmodifiableMap(new TreeMap<>(addresses));
  }

  static ReportedKeys parse(String flag) {
    Map<String, String> addresses = new TreeMap<>();
    for (String entry : flag.split(" ", -1)) {
      int separator = entry.lastIndexOf('=');
      if (separator > 0) {
        addresses.put(entry.substring(0, separator), entry.substring(separator + 1));
      }
    }
    return new ReportedKeys(addresses);
  }

  String toFlag() {
    return addresses.entrySet().stream()
        .map(entry -> entry.getKey() + "=" + entry.getValue())
        .collect(Collectors.joining(" "));
  }

  public Optional<String> at(String endpoint) {
    return Optional.ofNullable(addresses.get(endpoint));
  }

  /** Returns a copy with another address at an endpoint; null removes it. */
  public ReportedKeys with(String endpoint, @Nullable String address) {
    Map<String, String> copy = new TreeMap<>(addresses);
    copy.compute(endpoint, (name, former) -> address);
    return new ReportedKeys(copy);
  }

  /** Returns a copy without any other endpoints than these. */
  public ReportedKeys limitedTo(Collection<String> endpoints) {
    Map<String, String> copy = new TreeMap<>(addresses);
    copy.keySet().retainAll(endpoints);
    return new ReportedKeys(copy);
  }
}
