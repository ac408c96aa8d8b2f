package dev.drover.format.yaml;

import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.model.config.AlertConfig;
import dev.drover.model.config.AlertConfig.EventKind;
import dev.drover.model.config.AlertConfig.Recipient;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the programs that are called for events, as {@link AlertReader} reads them. */
final class AlertWriter {
  private final SettingWriter settingWriter;

  AlertWriter(SettingWriter settingWriter) {
    this.settingWriter = settingWriter;
  }

  List<YamlNode> write(List<AlertConfig> alerts) {
    return alerts.stream().map(this::write).toList();
  }

  private YamlNode write(AlertConfig alert) {
    List<String> events =
        Stream.of(EventKind.values())
            .filter(alert.events()::contains)
            .map(EventKind::label)
            .toList();
    return new MapBuilder()
        .put("alert", alert.id())
        .put("path", alert.path())
        .put("options", settingWriter.options(alert.options(), alert.id(), OptionScope.ALERT))
        .put("parameters", settingWriter.values(alert.parameters(), alert.id()))
        .put("select", alert.events().equals(EventKind.DEFAULT) ? null : YamlNodes.texts(events))
        .put(
            "attributes", alert.attributes().isEmpty() ? null : YamlNodes.texts(alert.attributes()))
        .put("recipients", recipients(alert))
        .build();
  }

  private @Nullable YamlNode recipients(AlertConfig alert) {
    List<YamlNode> recipients = new ArrayList<>();
    for (Recipient recipient : alert.recipients()) {
      YamlNode options = settingWriter.options(recipient.options(), alert.id(), OptionScope.ALERT);
      YamlNode parameters = settingWriter.values(recipient.parameters(), alert.id());
      recipients.add(
          options == null && parameters == null && !recipient.value().isEmpty()
              ? YamlNodes.text(recipient.value())
              : new MapBuilder()
                  .put("recipient", recipient.value())
                  .put("options", options)
                  .put("parameters", parameters)
                  .build());
    }
    return recipients.isEmpty() ? null : YamlNodes.list(recipients);
  }
}
