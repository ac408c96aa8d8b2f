package dev.drover.format.cib;

import dev.drover.format.InputException;
import dev.drover.format.cib.SettingReader.SettingKind;
import dev.drover.format.xml.XmlElement;
import dev.drover.model.config.AlertConfig;
import dev.drover.model.config.AlertConfig.EventKind;
import dev.drover.model.config.AlertConfig.Recipient;
import dev.drover.model.config.SettingSet;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the programs that are called for events. Faulty ones are left out, because clusters have
 * stored them that began with a release that read none.
 */
final class AlertReader {
  private final CibDocument document;
  private final SettingReader settingReader;

  AlertReader(CibDocument document, SettingReader settingReader) {
    this.document = document;
    this.settingReader = settingReader;
  }

  static List<AlertConfig> read(CibDocument document, XmlElement configuration) {
    CibDocument strict = document.strict();
    AlertReader reader = new AlertReader(strict, new SettingReader(strict));
    return configuration
        .grandchildren("alerts")
        .filter(each -> each.is("alert"))
        .flatMap(alert -> reader.readIfValid(alert).stream())
        .toList();
  }

  private Optional<AlertConfig> readIfValid(XmlElement alert) {
    try {
      return Optional.of(readAlert(alert));
    } catch (InputException faulty) {
      return Optional.empty();
    }
  }

  private AlertConfig readAlert(XmlElement alert) throws InputException {
    List<Recipient> recipients = new ArrayList<>();
    for (XmlElement recipient : alert.children("recipient").toList()) {
      recipients.add(
          new Recipient(
              document.requiredAttribute(recipient, "id"),
              document.requiredAttribute(recipient, "value"),
              options(recipient),
              settingReader.readParameters(recipient)));
    }
    Set<EventKind> events = EnumSet.noneOf(EventKind.class);
    List<String> attributes = new ArrayList<>();
    for (XmlElement selected : alert.grandchildren("select").toList()) {
      for (EventKind kind : EventKind.values()) {
        if (selected.is(elementName(kind))) {
          events.add(kind);
        }
      }
      for (XmlElement attribute : selected.children("attribute").toList()) {
        attributes.add(document.requiredAttribute(attribute, "name"));
      }
    }
    return new AlertConfig(
        document.requiredAttribute(alert, "id"),
        document.requiredAttribute(alert, "path"),
        options(alert),
        settingReader.readParameters(alert),
        events.isEmpty() ? EventKind.DEFAULT : Set.copyOf(events),
        List.copyOf(attributes),
        recipients);
  }

  private List<SettingSet> options(XmlElement owner) throws InputException {
    return settingReader.readSets(owner, "meta_attributes", SettingKind.OTHER);
  }

  /** Returns the name of the element that selects a kind of events. */
  static String elementName(EventKind kind) {
    return "select_" + kind.label();
  }
}
