package dev.drover.format.yaml;

import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.Prose;
import dev.drover.model.config.AlertConfig;
import dev.drover.model.config.AlertConfig.EventKind;
import dev.drover.model.config.AlertConfig.Recipient;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the programs of a cluster file that are called for events. */
final class AlertReader {
  private static final List<String> KEYS =
      List.of("alert", "path", "options", "parameters", "select", "attributes", "recipients");
  private static final List<String> RECIPIENT_KEYS = List.of("recipient", "options", "parameters");
  private static final List<String> EVENTS =
      Stream.of(EventKind.values()).map(EventKind::label).toList();

  private final ProblemCollector problems;
  private final SettingReader settingReader;
  private final Set<String> ids = new HashSet<>();

  AlertReader(ProblemCollector problems, SettingReader settingReader) {
    this.problems = problems;
    this.settingReader = settingReader;
  }

  List<AlertConfig> read(List<YamlNode> nodes) {
    return nodes.stream().map(this::readAlert).toList();
  }

  private AlertConfig readAlert(YamlNode node) {
    MapReader mapReader = MapReader.open(node, "an alert", KEYS, problems);
    String id = mapReader.newName("alert");
    if (!ids.add(id) && !id.isEmpty()) {
      mapReader.reject("alert", id, "a name that no other alert has");
    }
    String path = mapReader.requiredText("path");
    if (!path.isEmpty() && !path.startsWith("/")) {
      mapReader.reject("path", path, "the absolute path of a program");
    }
    Set<EventKind> events = readEvents(mapReader);
    List<String> attributes =
        mapReader.texts("attributes").stream().map(YamlNode.Scalar::value).toList();
    if (!attributes.isEmpty() && !events.contains(EventKind.ATTRIBUTES)) {
      mapReader.reject(
          "attributes", new Prose("names of attributes"), "`attributes` under `select` as well");
    }
    return new AlertConfig(
        id,
        path,
        settingReader.readOptions(mapReader.node("options"), id + "-options", OptionScope.ALERT),
        settingReader.readValues(mapReader.node("parameters"), id + "-parameters"),
        events,
        attributes,
        readRecipients(id, mapReader));
  }

  private Set<EventKind> readEvents(MapReader mapReader) {
    Set<EventKind> events = new HashSet<>();
    for (YamlNode.Scalar word : mapReader.texts("select")) {
      int index = EVENTS.indexOf(word.value());
      if (index < 0) {
        problems.addUnknownWord(
            word.position(), word.value(), "one of " + String.join(", ", EVENTS), EVENTS);
      } else {
        events.add(EventKind.values()[index]);
      }
    }
    return events.isEmpty() ? EventKind.DEFAULT : Set.copyOf(events);
  }

  private List<Recipient> readRecipients(String alert, MapReader mapReader) {
    List<Recipient> recipients = new ArrayList<>();
    YamlNode node = mapReader.node("recipients");
    List<YamlNode> items =
        node instanceof YamlNode.Scalar ? List.of(node) : mapReader.items("recipients");
    for (YamlNode each : items) {
      String id = alert + "-recipient-" + (recipients.size() + 1);
      if (each instanceof YamlNode.Scalar text) {
        recipients.add(new Recipient(id, text.value(), List.of(), List.of()));
        continue;
      }
      MapReader recipient = MapReader.open(each, "a recipient", RECIPIENT_KEYS, problems);
      recipients.add(
          new Recipient(
              id,
              recipient.requiredText("recipient"),
              settingReader.readOptions(
                  recipient.node("options"), id + "-options", OptionScope.ALERT),
              settingReader.readValues(recipient.node("parameters"), id + "-parameters")));
    }
    return recipients;
  }
}
