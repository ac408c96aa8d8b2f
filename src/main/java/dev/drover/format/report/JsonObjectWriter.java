package dev.drover.format.report;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.PrettyPrinter;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.MinimalPrettyPrinter;
import dev.drover.format.yaml.YamlNode;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Writes members of JSON objects, and omits null texts and empty lists or maps. */
public final class JsonObjectWriter {
  /** Writes one element of a list; of an object, only its members. */
  public interface ElementWriter<T> {
    void write(T element) throws IOException;
  }

  /** Writes the members of an object. */
  public interface MembersWriter {
    void write(JsonObjectWriter json) throws IOException;
  }

  /** Uses the same line separator on every platform, which makes outputs comparable. */
  private static final DefaultIndenter INDENTER = new DefaultIndenter("  ", "\n");

  /** Control characters that JSON allows in texts, but a terminal would obey. */
  private static final Pattern CONTROL_CHARACTER = Pattern.compile("[\\x7f-\\x9f]");

  private final JsonGenerator out;

  private JsonObjectWriter(JsonGenerator out) {
    this.out = out;
  }

  /** Writes one object as text, in which each element of a list has its own line. */
  static String toJson(MembersWriter members) {
    return toJson(new DefaultPrettyPrinter().withArrayIndenter(INDENTER), members);
  }

  /**
   * Writes one object as text, in which elements of a list follow each other without a new line.
   */
  public static String toJsonWithInlineLists(MembersWriter members) {
    return toJson(new DefaultPrettyPrinter(), members);
  }

  /** Writes the result of a command, which begins with the version of its format. */
  public static String toDocument(int format, MembersWriter members) {
    return toJsonWithInlineLists(json -> {
      json.writeNumber("format", format);
      members.write(json);
    });
  }

  /** Writes one object as a single line. */
  public static String toJsonLine(MembersWriter members) {
    return toJson(new MinimalPrettyPrinter(), members);
  }

  private static String toJson(DefaultPrettyPrinter layout, MembersWriter members) {
    return toJson((PrettyPrinter) layout.withObjectIndenter(INDENTER), members);
  }

  private static String toJson(PrettyPrinter layout, MembersWriter members) {
    StringWriter text = new StringWriter();
    try (JsonGenerator generator =
        new JsonFactory().createGenerator(text).setPrettyPrinter(layout)) {
      JsonObjectWriter json = new JsonObjectWriter(generator);
      generator.writeStartObject();
      members.write(json);
      json.endObject();
    } catch (IOException problem) {
      throw new UncheckedIOException(problem);
    }
    return CONTROL_CHARACTER
        .matcher(text.append('\n').toString())
        .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
  }

  public void startObject(String name) throws IOException {
    out.writeObjectFieldStart(name);
  }

  public void endObject() throws IOException {
    out.writeEndObject();
  }

  public void writeText(String name, @Nullable String value) throws IOException {
    if (value != null) {
      out.writeStringField(name, value);
    }
  }

  public void writeNumber(String name, long value) throws IOException {
    out.writeNumberField(name, value);
  }

  public void writeBoolean(String name, boolean value) throws IOException {
    out.writeBooleanField(name, value);
  }

  void writeTexts(String name, List<String> values) throws IOException {
    if (!values.isEmpty()) {
      writeTextList(name, values);
    }
  }

  /** Writes a list of texts, even if it is empty. */
  public void writeTextList(String name, List<String> values) throws IOException {
    writeArray(name, values, out::writeString);
  }

  public void writeTexts(String name, Map<String, String> values) throws IOException {
    if (!values.isEmpty()) {
      startObject(name);
      for (Map.Entry<String, String> value : values.entrySet()) {
        writeText(value.getKey(), value.getValue());
      }
      endObject();
    }
  }

  void writeNumbers(String name, List<Integer> values) throws IOException {
    if (!values.isEmpty()) {
      writeArray(name, values, out::writeNumber);
    }
  }

  /** Writes a part of a YAML file, whose values are texts. */
  public void writeTree(String name, @Nullable YamlNode node) throws IOException {
    if (node != null) {
      out.writeFieldName(name);
      writeTree(node);
    }
  }

  private void writeTree(YamlNode node) throws IOException {
    if (node instanceof YamlNode.Mapping map) {
      out.writeStartObject();
      for (Map.Entry<String, YamlNode.Entry> entry : map.entries().entrySet()) {
        writeTree(entry.getKey(), entry.getValue().value());
      }
      out.writeEndObject();
    } else if (node instanceof YamlNode.Sequence list) {
      out.writeStartArray();
      for (YamlNode item : list.items()) {
        writeTree(item);
      }
      out.writeEndArray();
    } else {
      out.writeString(((YamlNode.Scalar) node).value());
    }
  }

  /** Writes a list of objects, even if it is empty. */
  public <T> void writeList(String name, List<T> objects, ElementWriter<T> members)
      throws IOException {
    writeArray(
        name,
        objects,
        object -> {
          out.writeStartObject();
          members.write(object);
          out.writeEndObject();
        });
  }

  private <T> void writeArray(String name, List<T> elements, ElementWriter<T> writer)
      throws IOException {
    out.writeArrayFieldStart(name);
    for (T element : elements) {
      writer.write(element);
    }
    out.writeEndArray();
  }
}
