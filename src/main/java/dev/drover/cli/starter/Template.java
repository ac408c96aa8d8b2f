package dev.drover.cli.starter;

import dev.drover.format.PackagedText;
import dev.drover.format.yaml.YamlNodes;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Fills the templates of one file format.
 *
 * <p><code>${NAME}</code> inserts a value, which is quoted for the format and never expanded again.
 * The lines {@code %if NAME}, {@code %unless NAME} and {@code %each NAME} begin a block, which ends
 * at the next {@code %end} with the same indentation. {@code %include FILE} inserts a file of the
 * directory {@code parts} at the indentation of that line.
 */
enum Template {
  CLUSTER_FILE(".yaml"),
  FEATURE(".feature");

  private static final Pattern DIRECTIVE = Pattern.compile("( *)%(\\w+) (\\S+)");
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([a-z-]+)}");

  private final String extension;

  Template(String extension) {
    this.extension = extension;
  }

  /** Returns the text of a template, which is named without its extension. */
  String fill(String name, TemplateValues values) {
    return String.join("\n", expand(read(name + extension), values)) + "\n";
  }

  private List<String> expand(List<String> lines, TemplateValues values) {
    List<String> result = new ArrayList<>();
    Iterator<String> remaining = lines.iterator();
    while (remaining.hasNext()) {
      String line = remaining.next();
      Matcher directive = DIRECTIVE.matcher(line);
      if (!directive.matches()) {
        result.add(insertValues(line, values));
        continue;
      }
      String indentation = directive.group(1);
      String keyword = directive.group(2);
      String name = directive.group(3);
      if (keyword.equals("include")) {
        for (String included : expand(read("parts/" + name), values)) {
          result.add(included.isEmpty() ? "" : indentation + included);
        }
      } else {
        List<String> block = takeUntil(indentation + "%end", remaining);
        repetitions(keyword, name, values).forEach(each -> result.addAll(expand(block, each)));
      }
    }
    return result;
  }

  private static List<String> takeUntil(String end, Iterator<String> lines) {
    List<String> block = new ArrayList<>();
    for (String line = lines.next(); !line.equals(end); line = lines.next()) {
      block.add(line);
    }
    return block;
  }

  private static List<TemplateValues> repetitions(
      String keyword, String name, TemplateValues values) {
    return switch (keyword) {
      case "if" -> values.has(name) ? List.of(values) : List.of();
      case "unless" -> values.has(name) ? List.of() : List.of(values);
      case "each" -> values.rows(name);
      default -> throw new IllegalStateException("unknown directive `" + keyword + "`");
    };
  }

  private String insertValues(String line, TemplateValues values) {
    return PLACEHOLDER
        .matcher(line)
        .replaceAll(found -> Matcher.quoteReplacement(values.format(found.group(1), this::quote)));
  }

  private String quote(String text) {
    return switch (this) {
      case CLUSTER_FILE -> YamlNodes.formatText(text);
      case FEATURE -> '"' + text.replace("\"", "\\\"") + '"';
    };
  }

  private static List<String> read(String file) {
    return PackagedText.read(Template.class, file).lines().toList();
  }
}
