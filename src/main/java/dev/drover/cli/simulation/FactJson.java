package dev.drover.cli.simulation;

import dev.drover.format.report.JsonObjectWriter;
import dev.drover.rules.example.FactWriter;
import dev.drover.scheduler.review.FactMask;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes facts as JSON, without their secrets. */
final class FactJson {
  private FactJson() {}

  static void writeList(JsonObjectWriter json, String name, List<Object> facts, FactMask mask)
      throws IOException {
    json.writeList(name, facts, fact -> writeMembers(json, fact, mask));
  }

  static void writeMembers(JsonObjectWriter json, Object fact, FactMask mask) throws IOException {
    json.writeText("type", fact.getClass().getSimpleName());
    write(json, "fields", mask.fieldsOf(fact));
  }

  private static void write(JsonObjectWriter json, String name, @Nullable Object value)
      throws IOException {
    if (value instanceof Map<?, ?> fields) {
      json.startObject(name);
      for (Map.Entry<?, ?> field : fields.entrySet()) {
        write(json, String.valueOf(field.getKey()), field.getValue());
      }
      json.endObject();
    } else if (value instanceof List<?> items) {
      json.writeTextList(
          name,
          items.stream()
              .map(item -> item instanceof String text ? text : FactWriter.writeValue(item))
              .toList());
    } else if (value instanceof Boolean flag) {
      json.writeBoolean(name, flag);
    } else if (value instanceof Integer || value instanceof Long) {
      json.writeNumber(name, ((Number) value).longValue());
    } else if (value != null) {
      json.writeText(name, value.toString());
    }
  }
}
