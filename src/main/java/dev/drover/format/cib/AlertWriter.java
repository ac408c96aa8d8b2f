package dev.drover.format.cib;

import dev.drover.format.xml.XmlElement;
import dev.drover.model.config.AlertConfig;
import dev.drover.model.config.AlertConfig.EventKind;
import dev.drover.model.config.AlertConfig.Recipient;
import dev.drover.model.config.SettingSet;
import java.util.List;

/** Writes the programs that are called for events, as {@link AlertReader} reads them. */
final class AlertWriter {
  private AlertWriter() {}

  static void add(XmlElement configuration, List<AlertConfig> alerts) {
    if (alerts.isEmpty()) {
      return;
    }
    XmlElement list = configuration.add("alerts");
    for (AlertConfig alert : alerts) {
      XmlElement element = list.add("alert").with("id", alert.id()).with("path", alert.path());
      addSettings(element, alert.options(), alert.parameters());
      addSelection(element, alert);
      for (Recipient recipient : alert.recipients()) {
        XmlElement child =
            element.add("recipient").with("id", recipient.id()).with("value", recipient.value());
        addSettings(child, recipient.options(), recipient.parameters());
      }
    }
  }

  private static void addSettings(
      XmlElement owner, List<SettingSet> options, List<SettingSet> parameters) {
    SettingWriter.addSets(owner, "meta_attributes", options);
    SettingWriter.addSets(owner, "instance_attributes", parameters);
  }

  private static void addSelection(XmlElement element, AlertConfig alert) {
    if (alert.events().equals(EventKind.DEFAULT)) {
      return;
    }
    XmlElement selection = element.add("select");
    for (EventKind kind : EventKind.values()) {
      if (alert.events().contains(kind)) {
        XmlElement selected = selection.add(AlertReader.elementName(kind));
        if (kind == EventKind.ATTRIBUTES) {
          for (String name : alert.attributes()) {
            selected.add("attribute").with("id", alert.id() + "-" + name).with("name", name);
          }
        }
      }
    }
  }
}
