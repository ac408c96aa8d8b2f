package dev.drover.format.cib;

import dev.drover.format.InputException;
import dev.drover.format.xml.XmlElement;
import dev.drover.model.config.FileDefaults;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Notes in the status of a saved state that its configuration is a cluster file, so that Drover
 * decides about the copy as about the original. Pacemaker ignores it.
 */
final class FileDefaultsElement {
  private static final String NAME = "drover_file_defaults";

  private FileDefaultsElement() {}

  static XmlElement write(FileDefaults defaults) {
    XmlElement element =
        XmlElement.of(NAME)
            .with("since-ms", defaults.since())
            .with("keeps-orders", defaults.keepsOrders());
    defaults.failed().forEach(name -> element.add("failed").with("primitive", name));
    defaults.down().forEach(name -> element.add("down").with("primitive", name));
    return element;
  }

  /** Returns the defaults in a CIB; null if it has those of Pacemaker. */
  static @Nullable FileDefaults read(CibDocument document, XmlElement cib) throws InputException {
    XmlElement element =
        cib.grandchildren("status").filter(child -> child.is(NAME)).findFirst().orElse(null);
    if (element == null) {
      return null;
    }
    return new FileDefaults(
        document.number(element, "since-ms", 0),
        primitives(element, "failed"),
        primitives(element, "down"),
        document.booleanValue(element, "keeps-orders", false));
  }

  private static List<String> primitives(XmlElement element, String kind) {
    return element.children(kind).map(child -> child.get("primitive", "")).toList();
  }
}
