package dev.drover.change.edit;

import dev.drover.format.InputException;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.UniqueName;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Adds, changes and removes the alerts of a cluster file, and their recipients. */
public final class AlertChanges {
  /** The words that begin a part of the settings of an alert. */
  public static final List<String> KEYWORDS =
      List.of("options", "meta", "select", "attributes", "recipients");

  private static final String SECTION = "alerts";
  private static final String NAME = "alert";
  private static final String PATH = "path";
  private static final String OPTIONS = "options";
  private static final String PARAMETERS = "parameters";
  private static final String RECIPIENTS = "recipients";
  private static final String RECIPIENT = "recipient";
  private static final List<String> KEYS =
      List.of(NAME, RECIPIENT, PATH, OPTIONS, PARAMETERS, "select", "attributes", RECIPIENTS);

  private final ClusterDocument document;

  public AlertChanges(ClusterDocument document) {
    this.document = document;
  }

  /**
   * Adds an alert.
   *
   * @param words environment variables, and more after the {@link #KEYWORDS}
   */
  public void create(String name, String program, WordSections words) throws InputException {
    if (names().contains(name)) {
      throw document.problem(
          name, "a new name", "use `drover alert update " + name + "` to change the alert");
    }
    YamlNode.Mapping alert = YamlNodes.with(YamlNodes.map(), NAME, YamlNodes.text(name));
    alert = YamlNodes.with(alert, PATH, YamlNodes.text(program));
    document.append(
        SECTION, withLists(withSettings(alert, SettingWords.parse(words.first()), words), words));
  }

  /** Adds an alert by the words of {@code pcs}, which begin with its name and program. */
  public void create(WordSections words) throws InputException {
    Map<String, String> settings = new LinkedHashMap<>(SettingWords.parse(words.first()));
    String program = settings.remove(PATH);
    String name = settings.remove("id");
    if (program == null || !settings.isEmpty()) {
      throw new InvalidWordsException(
          words.first(), "`path=PROGRAM` and `id=ALERT`, and variables only after `options`");
    }
    String freeName = UniqueName.of(NAME, 1, id -> !names().contains(id));
    create(name == null ? freeName : name, program, words.withoutFirst());
  }

  /**
   * Changes an alert.
   *
   * @param words as for {@link #create}, also {@code path=PROGRAM}; an empty value removes a
   *     setting
   */
  public void update(String name, WordSections words) throws InputException {
    YamlNode.Mapping alert = alert(name);
    Map<String, String> variables = new LinkedHashMap<>(SettingWords.parse(words.first()));
    String program = variables.remove(PATH);
    if (variables.containsKey("description")) {
      throw new InvalidWordsException(
          "description=" + variables.get("description"),
          "no description: use a comment in the cluster file instead");
    }
    YamlNode.Mapping changed = withLists(withSettings(alert, variables, words), words);
    document.replaceItem(
        SECTION,
        alert,
        program == null ? changed : YamlNodes.with(changed, PATH, YamlNodes.text(program), KEYS));
  }

  /** Returns an alert or recipient with changed options and environment variables. */
  private static YamlNode.Mapping withSettings(
      YamlNode.Mapping old, Map<String, String> variables, WordSections words) {
    Map<String, String> parameters = new LinkedHashMap<>(variables);
    parameters.putAll(SettingWords.parse(words.after("options")));
    Map<String, String> options = SettingWords.parseOptions(words.after("meta"), OptionScope.ALERT);
    YamlNode.Mapping changed =
        with(old, OPTIONS, SettingChanges.apply(YamlNodes.get(old, OPTIONS), options));
    return with(
        changed, PARAMETERS, SettingChanges.apply(YamlNodes.get(old, PARAMETERS), parameters));
  }

  private static YamlNode.Mapping with(YamlNode.Mapping map, String key, @Nullable YamlNode value) {
    return ClusterDocument.withUnlessEmpty(map, key, value, KEYS);
  }

  private static YamlNode.Mapping withLists(YamlNode.Mapping alert, WordSections words) {
    YamlNode.Mapping changed = alert;
    for (String key : List.of("select", "attributes", RECIPIENTS)) {
      if (words.has(key)) {
        changed = with(changed, key, YamlNodes.texts(words.after(key)));
      }
    }
    return changed;
  }

  /** Deletes alerts. */
  public void delete(List<String> names) throws InputException {
    for (String name : names) {
      document.replaceItem(SECTION, alert(name), null);
    }
  }

  private List<String> names() {
    return document.configuration().alerts().stream().map(alert -> alert.id()).toList();
  }

  private YamlNode.Mapping alert(String name) throws InputException {
    for (YamlNode.Mapping alert : YamlNodes.mapItems(document.section(SECTION))) {
      if (name.equals(YamlNodes.getText(alert, NAME))) {
        return alert;
      }
    }
    throw document.unknownName(name, "the name of an alert", names());
  }

  /**
   * Adds a recipient to an alert.
   *
   * @param words {@code value=RECIPIENT}, and settings after {@code options} and {@code meta}
   */
  public void addRecipient(String alertName, WordSections words) throws InputException {
    String value = recipientValue(words);
    if (value == null) {
      throw new InvalidWordsException(words.first(), "`value=RECIPIENT`");
    }
    YamlNode.Mapping alert = alert(alertName);
    List<YamlNode> recipients = new ArrayList<>(recipients(alert));
    if (recipients.stream().anyMatch(each -> value.equals(valueOf(each)))) {
      throw document.problem(value, "a recipient that `" + alertName + "` does not have yet", null);
    }
    recipients.add(recipient(value, YamlNodes.map(), words));
    setRecipients(alert, recipients);
  }

  /** Returns the value among the words of a recipient; null if there is none. */
  private static @Nullable String recipientValue(WordSections words) {
    Map<String, String> settings = new LinkedHashMap<>(SettingWords.parse(words.first()));
    String value = settings.remove("value");
    if (!settings.isEmpty()) {
      throw new InvalidWordsException(
          words.first(), "`value=RECIPIENT`, and settings only after `options` or `meta`");
    }
    return value;
  }

  /** Returns a recipient: only its value if it has no settings. */
  private static YamlNode recipient(String value, YamlNode.Mapping old, WordSections words) {
    YamlNode.Mapping changed =
        withSettings(with(old, RECIPIENT, YamlNodes.text(value)), Map.of(), words);
    return changed.entries().size() == 1 ? YamlNodes.text(value) : changed;
  }

  private static List<YamlNode> recipients(YamlNode.Mapping alert) {
    return YamlNodes.items(YamlNodes.get(alert, RECIPIENTS));
  }

  private static String valueOf(YamlNode recipient) {
    return recipient instanceof YamlNode.Scalar text
        ? text.value()
        : String.valueOf(YamlNodes.getText((YamlNode.Mapping) recipient, RECIPIENT));
  }

  private void setRecipients(YamlNode.Mapping alert, List<YamlNode> recipients) {
    YamlNode old = YamlNodes.get(alert, RECIPIENTS);
    document.replaceItem(
        SECTION, alert, with(alert, RECIPIENTS, ClusterDocument.copyOf(old, recipients)));
  }

  /** A recipient with its alert. */
  private record FoundRecipient(YamlNode.Mapping alert, int index) {}

  /**
   * Finds a recipient.
   *
   * @param name its value, or its number after the name of its alert: {@code mail-recipient-1}
   */
  private FoundRecipient findRecipient(String name) throws InputException {
    List<FoundRecipient> found = new ArrayList<>();
    List<String> known = new ArrayList<>();
    for (YamlNode.Mapping alert : YamlNodes.mapItems(document.section(SECTION))) {
      List<YamlNode> recipients = recipients(alert);
      for (int i = 0; i < recipients.size(); i++) {
        String id = YamlNodes.getText(alert, NAME) + "-recipient-" + (i + 1);
        String value = valueOf(recipients.get(i));
        known.add(value);
        if (name.equals(id)) {
          return new FoundRecipient(alert, i);
        } else if (name.equals(value)) {
          found.add(new FoundRecipient(alert, i));
        }
      }
    }
    if (found.isEmpty()) {
      throw document.unknownName(name, "a recipient of an alert", known);
    }
    if (found.size() > 1) {
      FoundRecipient first = found.get(0);
      throw document.problem(
          name,
          "a recipient that only one alert has",
          "use its ID, such as `%s-recipient-%d`"
              .formatted(YamlNodes.getText(first.alert(), NAME), first.index() + 1));
    }
    return found.get(0);
  }

  /** Changes the value or the settings of a recipient. */
  public void updateRecipient(String name, WordSections words) throws InputException {
    FoundRecipient found = findRecipient(name);
    List<YamlNode> recipients = new ArrayList<>(recipients(found.alert()));
    YamlNode old = recipients.get(found.index());
    String value = recipientValue(words);
    recipients.set(
        found.index(),
        recipient(value == null ? valueOf(old) : value, YamlNodes.asMap(old), words));
    setRecipients(found.alert(), recipients);
  }

  /** Removes recipients from their alerts. */
  public void deleteRecipients(List<String> names) throws InputException {
    List<YamlNode> removed = new ArrayList<>();
    for (String name : names) {
      FoundRecipient found = findRecipient(name);
      removed.add(recipients(found.alert()).get(found.index()));
    }
    for (YamlNode.Mapping alert : YamlNodes.mapItems(document.section(SECTION))) {
      List<YamlNode> kept = new ArrayList<>(recipients(alert));
      if (kept.removeIf(recipient -> removed.stream().anyMatch(one -> one == recipient))) {
        setRecipients(alert, kept);
      }
    }
  }
}
