package dev.drover.format.yaml;

import dev.drover.format.InputException;
import dev.drover.model.AgentId;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.Secrets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Lists the differences between two configurations, one in each line. */
public final class ClusterFileComparison {
  private static final int MAX_VALUE_LENGTH = 120;

  /** Stands for a secret during the comparison, so that a changed one is found. */
  private static final Pattern NUMBERED_MASK = Pattern.compile("\\*{3}\\d+\\*{3}");

  private final List<String> lines = new ArrayList<>();

  private ClusterFileComparison() {}

  /**
   * Returns a line for each difference. It begins with {@code +} for an addition, {@code -} for a
   * removal, and {@code ~} for another value. Form and comments of files do not matter. Secrets are
   * masked.
   */
  public static List<String> differences(
      Configuration before, Configuration after, BiPredicate<AgentId, String> isPrivate) {
    Map<String, Integer> numbers = new HashMap<>();
    UnaryOperator<String> mask =
        secret ->
            Secrets.MASK + numbers.computeIfAbsent(secret, added -> numbers.size()) + Secrets.MASK;
    ClusterFileComparison comparison = new ClusterFileComparison();
    comparison.compare(
        "",
        tree(Secrets.replace(before, isPrivate, mask)),
        tree(Secrets.replace(after, isPrivate, mask)));
    return comparison.lines.stream().map(ClusterFileComparison::withoutNumbers).toList();
  }

  private static YamlNode tree(Configuration configuration) {
    try {
      return NamedItems.parse(ClusterFileWriter.write(configuration));
    } catch (InputException e) {
      throw new IllegalStateException("the generated configuration is not valid YAML", e);
    }
  }

  private void compare(String path, @Nullable YamlNode before, @Nullable YamlNode after) {
    if (YamlEditor.hasSameContent(before, after)) {
      return;
    }
    if (before == null) {
      lines.add("+ " + path + text(after));
    } else if (after == null) {
      lines.add("- " + path + text(before));
    } else {
      Optional<Map<String, YamlNode>> itemsBefore = NamedItems.of(before);
      Optional<Map<String, YamlNode>> itemsAfter = NamedItems.of(after);
      int count = lines.size();
      if (itemsBefore.isPresent() && itemsAfter.isPresent()) {
        compareItems(path, itemsBefore.get(), itemsAfter.get());
      }
      if (lines.size() == count) {
        lines.add("~ " + path + text(before) + " ->" + text(after).replaceFirst("^:", ""));
      }
    }
  }

  private void compareItems(
      String path, Map<String, YamlNode> before, Map<String, YamlNode> after) {
    Set<String> names = new LinkedHashSet<>(before.keySet());
    names.addAll(after.keySet());
    String prefix = path.isEmpty() ? "" : path + " / ";
    names.forEach(name -> compare(prefix + name, before.get(name), after.get(name)));
  }

  /** Returns a value after a colon, on one line; nothing for a missing value. */
  private static String text(@Nullable YamlNode shown) {
    if (shown == null || (shown instanceof YamlNode.Scalar scalar && scalar.isMissing())) {
      return "";
    }
    String text = withoutNumbers(YamlNodes.toLine(shown));
    return ": "
        + (text.length() <= MAX_VALUE_LENGTH ? text : text.substring(0, MAX_VALUE_LENGTH) + "…");
  }

  private static String withoutNumbers(String text) {
    return NUMBERED_MASK.matcher(text).replaceAll(Secrets.MASK);
  }
}
