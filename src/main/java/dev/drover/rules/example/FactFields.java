package dev.drover.rules.example;

import dev.drover.model.Score;
import dev.drover.model.fact.OnFail;
import dev.drover.model.fact.ParameterChange;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the fields of facts, and the values of those that an example omits. */
public final class FactFields {
  /** Fields whose default is the value of another field. */
  private static final Map<String, String> DEFAULT_FROM_FIELD =
      Map.of(
          "Resource.baseName", "id",
          "Resource.failCountName", "id",
          "Resource.outermost", "id",
          "RecordedFailCount.baseName", "resource",
          "RecordedResult.failCountName", "resource",
          "RecordedResult.historyId", "resource",
          "HistorySummary.historyId", "resource",
          "Node.name", "id");

  /** Fields with a default that is not empty, zero, false or unknown. */
  private static final Map<String, Object> DEFAULT_VALUES =
      Map.ofEntries(
          Map.entry("Resource.instance", -1),
          Map.entry("Operation.configured", true),
          Map.entry("RecordedResult.change", ParameterChange.NONE));

  private static final Map<Class<?>, Object> EMPTY_VALUES =
      Map.ofEntries(
          Map.entry(String.class, ""),
          Map.entry(boolean.class, false),
          Map.entry(int.class, 0),
          Map.entry(long.class, 0L),
          Map.entry(double.class, 0.0),
          Map.entry(Score.class, Score.ZERO),
          Map.entry(OnFail.class, OnFail.IGNORE),
          Map.entry(Map.class, Map.of()),
          Map.entry(Set.class, Set.of()),
          Map.entry(List.class, List.of()),
          Map.entry(Collection.class, List.of()));

  private FactFields() {}

  static List<String> namesOf(Class<?> type) {
    return Stream.of(type.getRecordComponents()).map(RecordComponent::getName).toList();
  }

  /** Returns the values of a record by the names of its fields; none for other objects. */
  public static Map<String, @Nullable Object> valuesOf(Object fact) {
    Map<String, @Nullable Object> values = new LinkedHashMap<>();
    if (fact instanceof Record) {
      for (RecordComponent field : fact.getClass().getRecordComponents()) {
        try {
          values.put(field.getName(), field.getAccessor().invoke(fact));
        } catch (ReflectiveOperationException notPublic) {
          throw new IllegalStateException("cannot read " + field, notPublic);
        }
      }
    }
    return values;
  }

  /** Returns the name of the field whose value an omitted field gets; null if there is none. */
  static @Nullable String sourceOfDefault(RecordComponent field) {
    return DEFAULT_FROM_FIELD.get(qualifiedName(field));
  }

  static boolean isOptional(RecordComponent field) {
    return field.getAnnotatedType().isAnnotationPresent(Nullable.class);
  }

  /** Returns the value of an omitted field; null if it is optional, or cannot be omitted. */
  static @Nullable Object defaultOf(RecordComponent field) {
    Object special = DEFAULT_VALUES.get(qualifiedName(field));
    if (special != null || isOptional(field)) {
      return special;
    }
    Class<?> type = field.getType();
    if (!type.isEnum() || EMPTY_VALUES.containsKey(type)) {
      return EMPTY_VALUES.get(type);
    }
    Object[] constants = type.getEnumConstants();
    return Stream.of(constants)
        .filter(each -> each.toString().equalsIgnoreCase("unknown"))
        .findFirst()
        .orElse(constants[0]);
  }

  private static String qualifiedName(RecordComponent field) {
    return field.getDeclaringRecord().getSimpleName() + "." + field.getName();
  }
}
