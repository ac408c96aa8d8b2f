package dev.drover.scheduler.review;

import dev.drover.model.Score;
import dev.drover.model.config.Secrets;
import dev.drover.model.fact.Operation;
import dev.drover.model.fact.RecordedResult;
import dev.drover.model.status.ClusterState;
import dev.drover.rules.example.FactFields;
import dev.drover.rules.example.FactWriter;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shows the facts of a decision without their secrets. */
public final class FactMask {
  private final Secrets secrets;

  /** The values of all secret settings, even those that are too short to be searched in texts. */
  private final Set<String> secretValues = new HashSet<>();

  public FactMask(DecisionFacts decision) {
    ClusterState state = decision.state();
    secrets =
        Secrets.of(
            state.configuration(),
            state.status().nodes().stream()
                .flatMap(node -> Stream.of(node.attributes(), node.privateAttributes()))
                .toList(),
            Secrets.WITHOUT_METADATA);
    decision.facts().forEach(this::collectSecrets);
  }

  private void collectSecrets(Object fact) {
    Map<String, @Nullable Object> fields = FactFields.valuesOf(fact);
    collectSecret(fields.get("name"), fields.get("value"));
    for (Object field : fields.values()) {
      if (field instanceof Map<?, ?> settings) {
        settings.forEach(this::collectSecret);
      }
    }
  }

  private void collectSecret(@Nullable Object name, @Nullable Object value) {
    if (name instanceof String key
        && value instanceof String text
        && !text.isEmpty()
        && Secrets.maskValue(key, text).equals(Secrets.MASK)) {
      secretValues.add(text);
    }
  }

  /** Returns a fact with all its fields, in the notation of rule examples. */
  public String write(Object fact) {
    return fact.getClass().getSimpleName() + ": " + FactWriter.writeValue(fieldsOf(fact));
  }

  /** Returns a fact for a message, in which the facts inside of it take few words. */
  String writeBriefly(Object fact) {
    Map<String, @Nullable Object> fields = fieldsOf(fact);
    FactFields.valuesOf(fact)
        .forEach((name, value) -> {
          if (value instanceof RecordedResult || value instanceof Operation) {
            fields.put(name, value.toString());
          } else if (value == null) {
            fields.remove(name);
          }
        });
    return fact.getClass().getSimpleName() + ": " + FactWriter.writeValue(fields);
  }

  /** Returns a value that a rule has bound or calculated, and whose name is therefore unknown. */
  public String writeValue(@Nullable Object value) {
    String text = String.valueOf(value);
    boolean isSecret =
        secretValues.contains(value instanceof Double ? text.replaceFirst("\\.0$", "") : text);
    return FactWriter.writeValue(isSecret ? Secrets.MASK : mask(value));
  }

  /** Returns the fields of a fact as texts, numbers, booleans, lists and maps. */
  public Map<String, @Nullable Object> fieldsOf(Object fact) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>(FactFields.valuesOf(fact));
    if (fields.get("name") instanceof String name && fields.get("value") instanceof String value) {
      fields.put("value", Secrets.maskValue(name, value));
    }
    fields.replaceAll((name, value) -> mask(value));
    return fields;
  }

  /** Masks the known secrets in a text, such as that of a rule. */
  public String maskText(String text) {
    return secrets.maskKnown(text);
  }

  /** Also masks whatever looks like a secret setting, as in the title of a step. */
  public String maskSettings(String text) {
    return secrets.maskText(text);
  }

  private @Nullable Object mask(@Nullable Object value) {
    if (value == null || value instanceof Number || value instanceof Boolean) {
      return value;
    }
    if (value instanceof Record fact && !(value instanceof Score)) {
      return fieldsOf(fact);
    }
    if (value instanceof Map<?, ?> settings) {
      Map<String, @Nullable Object> masked = new TreeMap<>();
      settings.forEach((key, each) ->
          masked.put(
              String.valueOf(key),
              mask(
                  each instanceof String text
                      ? Secrets.maskValue(String.valueOf(key), text)
                      : each)));
      return masked;
    }
    if (value instanceof Collection<?> items) {
      Stream<?> ordered =
          items instanceof List
              ? items.stream()
              : items.stream().sorted(Comparator.comparing(String::valueOf));
      return ordered.map(this::mask).toList();
    }
    return value instanceof Enum<?> constant ? constant.name() : secrets.maskText(value.toString());
  }
}
