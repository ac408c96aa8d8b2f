package dev.drover.rules.example;

import dev.drover.format.InputException;
import dev.drover.format.Prose;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNode.Entry;
import dev.drover.format.yaml.YamlNode.Mapping;
import dev.drover.format.yaml.YamlNode.Scalar;
import dev.drover.format.yaml.YamlNode.Sequence;
import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.model.Score;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads facts. A fact has its simple name as the key. The value is a map of its fields, a list of
 * them in order, or its first field only.
 *
 * <p>If a file uses one fact twice by an alias, a change applies to both.
 */
final class FactReader {
  /**
   * A fact as it is written.
   *
   * @param node the value behind its name
   * @param fields the fields that the file states, by name
   */
  record WrittenFact(Class<?> type, YamlNode node, Map<String, YamlNode> fields) {}

  private final FactTypes types;
  private final ExampleProblems problems;

  /** The changed fields of each changed fact. */
  private final Map<YamlNode, Map<String, YamlNode>> changes;

  FactReader(FactTypes types, ExampleProblems problems) {
    this(types, problems, Map.of());
  }

  private FactReader(
      FactTypes types, ExampleProblems problems, Map<YamlNode, Map<String, YamlNode>> changes) {
    this.types = types;
    this.problems = problems;
    this.changes = changes;
  }

  /** Returns a reader that replaces some fields of one fact, wherever the file uses it. */
  FactReader changing(WrittenFact fact, WrittenFact change) {
    return new FactReader(types, problems, Map.of(fact.node(), change.fields()));
  }

  /** Reads the name of a fact, and finds its fields. */
  WrittenFact parse(YamlNode node) throws InputException {
    if (!(node instanceof Mapping map) || map.entries().size() != 1) {
      throw problems.invalid(node, "one fact such as `Online: {node: n1}`");
    }
    Map.Entry<String, Entry> only = map.entries().entrySet().iterator().next();
    Class<?> type = findType(only.getKey(), only.getValue().keyPosition());
    return parse(type, only.getValue().value());
  }

  /** Reads a fact that selects a given one, for which its name may be enough. */
  WrittenFact parseSelection(YamlNode node) throws InputException {
    return node instanceof Scalar name
        ? new WrittenFact(findType(name.value(), name.position()), node, Map.of())
        : parse(node);
  }

  List<Object> create(List<WrittenFact> facts) throws InputException {
    List<Object> created = new ArrayList<>();
    for (WrittenFact fact : facts) {
      created.add(create(fact));
    }
    return created;
  }

  private Class<?> findType(String name, TextPosition position) throws InputException {
    return types
        .find(name)
        .orElseThrow(() -> problems.unknown(position, name, "the name of a fact", types.names()));
  }

  private WrittenFact parse(Class<?> type, YamlNode node) throws InputException {
    List<String> names = FactFields.namesOf(type);
    Map<String, YamlNode> fields = new LinkedHashMap<>();
    if (node instanceof Mapping map) {
      for (Map.Entry<String, Entry> entry : map.entries().entrySet()) {
        if (!names.contains(entry.getKey())) {
          String expected =
              "a field of `%s`: one of %s"
                  .formatted(type.getSimpleName(), String.join(", ", names));
          throw problems.unknown(entry.getValue().keyPosition(), entry.getKey(), expected, names);
        }
        fields.put(entry.getKey(), entry.getValue().value());
      }
    } else if (!(node instanceof Scalar text && text.value().isEmpty())) {
      List<YamlNode> values = YamlNodes.items(node);
      if (values.size() > names.size()) {
        throw problems.invalid(
            node,
            "at most %s: %s"
                .formatted(Prose.count(names.size(), "value"), String.join(", ", names)));
      }
      for (int i = 0; i < values.size(); i++) {
        fields.put(names.get(i), values.get(i));
      }
    }
    return new WrittenFact(type, node, fields);
  }

  private Object create(WrittenFact fact) throws InputException {
    Map<String, YamlNode> written = new LinkedHashMap<>(fact.fields());
    written.putAll(changes.getOrDefault(fact.node(), Map.of()));
    RecordComponent[] fields = fact.type().getRecordComponents();
    List<@Nullable Object> values = new ArrayList<>();
    for (RecordComponent field : fields) {
      YamlNode node =
          written.getOrDefault(field.getName(), written.get(FactFields.sourceOfDefault(field)));
      Object value =
          node == null || isMissing(node)
              ? FactFields.defaultOf(field)
              : readValue(field.getGenericType(), node);
      if (value == null && !FactFields.isOptional(field)) {
        throw problems.invalid(fact.node(), "a value for the field `" + field.getName() + "`");
      }
      values.add(value);
    }
    try {
      Class<?>[] parameters = Stream.of(fields).map(RecordComponent::getType).toArray(Class[]::new);
      return fact.type().getDeclaredConstructor(parameters).newInstance(values.toArray());
    } catch (ReflectiveOperationException rejected) {
      throw problems.invalid(
          fact.node(), "values that `" + fact.type().getSimpleName() + "` can have");
    }
  }

  private Object readValue(Type type, YamlNode node) throws InputException {
    if (type instanceof ParameterizedType generic) {
      return generic.getRawType() == Map.class ? readMap(node) : readCollection(generic, node);
    }
    if (!(type instanceof Class<?> plain) || plain == String.class) {
      return readText(node);
    }
    if (plain.isRecord() && plain != Score.class) {
      if (!(node instanceof Mapping || node instanceof Sequence)) {
        throw problems.invalid(node, "the fields of `" + plain.getSimpleName() + "`");
      }
      return create(parse(plain, node));
    }
    if (plain.isEnum()) {
      return readConstant(plain, node);
    }
    return plain == boolean.class || plain == Boolean.class
        ? readBoolean(node)
        : readNumber(plain, node);
  }

  private Object readNumber(Class<?> type, YamlNode node) throws InputException {
    String text = readText(node);
    try {
      if (type == Score.class) {
        return Score.parse(text).orElseThrow(NumberFormatException::new);
      }
      if (type == double.class) {
        return Double.parseDouble(text);
      }
      if (type == long.class) {
        return Long.parseLong(text);
      }
      return text.equals("INFINITY") ? Score.LIMIT : Integer.parseInt(text);
    } catch (NumberFormatException invalid) {
      throw problems.invalid(node, type == double.class ? "a number" : "a whole number");
    }
  }

  private Object readBoolean(YamlNode node) throws InputException {
    String text = readText(node);
    if (!text.equals("true") && !text.equals("false")) {
      throw problems.invalid(node, "`true` or `false`");
    }
    return text.equals("true");
  }

  private Object readConstant(Class<?> type, YamlNode node) throws InputException {
    String text = readText(node);
    Object[] constants = type.getEnumConstants();
    List<String> names = Stream.of(constants).map(each -> ((Enum<?>) each).name()).toList();
    if (!names.contains(text)) {
      throw problems.unknown(node.position(), text, "one of " + String.join(", ", names), names);
    }
    return constants[names.indexOf(text)];
  }

  private Object readMap(YamlNode node) throws InputException {
    if (!(node instanceof Mapping map)) {
      throw problems.invalid(node, "a map of names and values");
    }
    Map<String, String> texts = new LinkedHashMap<>();
    for (Map.Entry<String, Entry> entry : map.entries().entrySet()) {
      texts.put(entry.getKey(), readText(entry.getValue().value()));
    }
    return texts;
  }

  private Object readCollection(ParameterizedType type, YamlNode node) throws InputException {
    List<Object> values = new ArrayList<>();
    for (YamlNode item : YamlNodes.items(node)) {
      values.add(readValue(type.getActualTypeArguments()[0], item));
    }
    return type.getRawType() == Set.class ? new LinkedHashSet<>(values) : values;
  }

  private String readText(YamlNode node) throws InputException {
    if (!(node instanceof Scalar scalar)) {
      throw problems.invalid(node, "a single value");
    }
    return scalar.value();
  }

  private static boolean isMissing(YamlNode node) {
    return node instanceof Scalar scalar && scalar.isMissing();
  }
}
