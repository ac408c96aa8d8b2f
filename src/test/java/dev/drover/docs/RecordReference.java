package dev.drover.docs;

import dev.drover.model.StoredName;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Generates the table of the fields with which a record is stored, from its Javadoc. */
final class RecordReference {
  private RecordReference() {}

  static String render(String className) {
    try {
      String source =
          Files.readString(Path.of("src/main/java", className.replace('.', '/') + ".java"));
      StringBuilder table = new StringBuilder("| field | content |\n|---|---|\n");
      for (RecordComponent component : Class.forName(className).getRecordComponents()) {
        StoredName stored = component.getAccessor().getAnnotation(StoredName.class);
        String name = stored == null ? component.getName() : stored.value();
        table.append("| `%s` | %s |\n".formatted(name, describe(component, source)));
      }
      return table.toString();
    } catch (IOException | ClassNotFoundException missing) {
      throw new IllegalArgumentException("cannot read the record " + className, missing);
    }
  }

  private static String describe(RecordComponent component, String source) {
    Matcher tag =
        Pattern.compile("(?s)@param " + component.getName() + " (.*?)\n \\*(/| @)").matcher(source);
    return tag.find()
        ? tag.group(1).replaceAll("\n \\* +", " ").replaceAll("\\{@\\w+ (.*?)}", "`$1`")
        : "";
  }
}
