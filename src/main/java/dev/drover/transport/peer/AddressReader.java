package dev.drover.transport.peer;

import dev.drover.format.Prose;
import dev.drover.format.yaml.MapReader;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads network addresses with their ports from YAML. */
final class AddressReader {
  private static final String SYNTAX = "HOST or HOST:PORT, such as 10.0.0.1:7800 or [fd00::1]:7800";

  private AddressReader() {}

  /** Reads one address. An invalid one is added to the problems. */
  static Optional<Address> readOne(
      YamlNode.Scalar text, int defaultPort, ProblemCollector problemCollector) {
    Optional<Address> address = Address.parse(text.value(), defaultPort);
    if (address.isEmpty()) {
      problemCollector.add(text, SYNTAX);
    }
    return address;
  }

  /**
   * Reads the address of a key. If the text has no port, the address has that of the default.
   *
   * @param defaultAddress returned if the key is missing or its value is invalid
   */
  static Address readOne(
      MapReader mapReader, String key, Address defaultAddress, ProblemCollector problemCollector) {
    if (mapReader.node(key) instanceof YamlNode.Scalar text && !text.value().isEmpty()) {
      return readOne(text, defaultAddress.port(), problemCollector).orElse(defaultAddress);
    }
    if (mapReader.hasKey(key)) {
      problemCollector.add(mapReader.requiredNode(key), "one address");
    }
    return defaultAddress;
  }

  /** Reads one address or a list without duplicates. The result is empty if the key is missing. */
  static List<Address> readList(
      MapReader mapReader,
      String key,
      int defaultPort,
      int maxCount,
      ProblemCollector problemCollector) {
    YamlNode value = mapReader.node(key);
    return value == null
        ? List.of()
        : readList(mapReader, value, key, defaultPort, maxCount, problemCollector);
  }

  /** Reads one address or a list without duplicates. */
  static List<Address> readList(
      MapReader mapReader,
      YamlNode value,
      String key,
      int defaultPort,
      int maxCount,
      ProblemCollector problemCollector) {
    List<Address> addresses = new ArrayList<>();
    for (YamlNode.Scalar text : mapReader.texts(value, key)) {
      Optional<Address> address = readOne(text, defaultPort, problemCollector);
      if (address.isPresent() && addresses.contains(address.get())) {
        problemCollector.add(text, "each address once");
      }
      address.ifPresent(addresses::add);
    }
    if (addresses.size() > maxCount) {
      problemCollector.add(
          value.position(), new Prose(addresses.size() + " addresses"), "at most " + maxCount);
    }
    return List.copyOf(addresses);
  }
}
