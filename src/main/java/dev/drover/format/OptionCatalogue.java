package dev.drover.format;

import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.OptionDefinition.OptionType;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/** Lists every option that can be configured, in the order of the catalogue file. */
public final class OptionCatalogue {
  /** The cluster option whose default is also the default timeout of the deciding daemon. */
  public static final String NODE_RETURN_TIMEOUT = "node-return-timeout";

  /** The beginning of the name of each option that users invent for their own rules. */
  public static final String CUSTOM_PREFIX = "x-";

  private static final String RESOURCE = "/dev/drover/options.yaml";

  private final List<OptionDefinition> all;
  private final Map<OptionScope, Map<String, OptionDefinition>> byName =
      new EnumMap<>(OptionScope.class);

  private OptionCatalogue(List<OptionDefinition> all) {
    this.all = List.copyOf(all);
    all.forEach(option ->
        byName.computeIfAbsent(option.scope(), s -> new HashMap<>()).put(option.name(), option));
  }

  private static final class Holder {
    static final OptionCatalogue OPTIONS = new OptionCatalogue(read());
  }

  /** Returns the catalogue that is part of the program. */
  public static OptionCatalogue load() {
    return Holder.OPTIONS;
  }

  /** Returns whether users may use a name for an option that only their own rules read. */
  public static boolean isCustom(String name) {
    return name.startsWith(CUSTOM_PREFIX) && name.length() > CUSTOM_PREFIX.length();
  }

  public List<OptionDefinition> all() {
    return all;
  }

  /** Returns the options of these scopes, in the order of the catalogue. */
  public List<OptionDefinition> inScopes(OptionScope... scopes) {
    List<OptionScope> wanted = List.of(scopes);
    return all.stream().filter(option -> wanted.contains(option.scope())).toList();
  }

  /** Finds an option by its current name. */
  public Optional<OptionDefinition> find(String name, OptionScope... scopes) {
    for (OptionScope scope : scopes) {
      OptionDefinition option = byName.getOrDefault(scope, Map.of()).get(name);
      if (option != null) {
        return Optional.of(option);
      }
    }
    return Optional.empty();
  }

  /** Finds an option by one of its former names. */
  public Optional<OptionDefinition> findByFormerName(String name, OptionScope... scopes) {
    return inScopes(scopes).stream()
        .filter(option -> option.formerNames().contains(name))
        .findFirst();
  }

  /**
   * Reads the option catalogue. Uses the parser of SnakeYAML directly, because its class {@code
   * Yaml} would load 200 more classes at every start.
   */
  private static List<OptionDefinition> read() {
    LoaderOptions settings = new LoaderOptions();
    StreamReader text = new StreamReader(PackagedText.read(OptionCatalogue.class, RESOURCE));
    Node root =
        new Composer(new ParserImpl(text, settings), new Resolver(), settings).getSingleNode();
    List<OptionDefinition> options = new ArrayList<>();
    entries(root)
        .forEach((label, scopeOptions) -> {
          OptionScope scope = OptionScope.valueOf(label.toUpperCase(Locale.ROOT).replace('-', '_'));
          entries(scopeOptions)
              .forEach((name, option) -> options.add(readOption(scope, name, entries(option))));
        });
    return options;
  }

  private static OptionDefinition readOption(
      OptionScope scope, String name, Map<String, Node> fields) {
    Node defaultValue = fields.get("default");
    return new OptionDefinition(
        scope,
        name,
        OptionType.ofLabel(requiredText(fields, "type", name)),
        texts(fields.get("values")),
        defaultValue == null ? null : text(defaultValue),
        texts(fields.get("was")),
        requiredText(fields, "meaning", name),
        readUse(fields));
  }

  private static OptionUse readUse(Map<String, Node> fields) {
    Node target = fields.get("applies");
    List<String> needs = texts(fields.get("needs"));
    Node replacement = fields.get("instead");
    Node protects = fields.get("protects");
    return new OptionUse(
        target == null ? OptionUse.Target.EVERYWHERE : OptionUse.Target.ofLabel(text(target)),
        needs.isEmpty()
            ? null
            : new OptionUse.Prerequisite(needs.get(0), needs.subList(1, needs.size())),
        replacement == null ? null : text(replacement),
        protects != null && Boolean.parseBoolean(text(protects)));
  }

  private static Map<String, Node> entries(Node mapping) {
    Map<String, Node> entries = new LinkedHashMap<>();
    for (NodeTuple entry : ((MappingNode) mapping).getValue()) {
      entries.put(text(entry.getKeyNode()), entry.getValueNode());
    }
    return entries;
  }

  private static List<String> texts(@Nullable Node sequence) {
    return sequence == null
        ? List.of()
        : ((SequenceNode) sequence).getValue().stream().map(OptionCatalogue::text).toList();
  }

  private static String text(Node scalar) {
    return ((ScalarNode) scalar).getValue();
  }

  private static String requiredText(Map<String, Node> fields, String field, String option) {
    Node value = fields.get(field);
    if (value == null) {
      throw new IllegalStateException(
          "the option " + option + " has no " + field + " in the catalogue");
    }
    return text(value);
  }

  /** Returns the current name of an option; the same name if it is current or unknown. */
  public static String currentName(String name, OptionScope... scopes) {
    return load().findByFormerName(name, scopes).map(OptionDefinition::name).orElse(name);
  }
}
