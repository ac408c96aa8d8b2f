package dev.drover.format.yaml;

import dev.drover.format.InputException;
import dev.drover.model.AgentId;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.Secrets;
import dev.drover.model.config.StatedDefaults;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the differences between two configurations. */
public final class ClusterFileComparison {
  private static final int MAX_VALUE_LENGTH = 120;

  /** Stands for a secret during the comparison, so that a changed one is found. */
  private static final Pattern NUMBERED_MASK = Pattern.compile("\\*{3}\\d+\\*{3}");

  /**
   * A part that was added, removed or changed.
   *
   * @param before null for an addition
   * @param after null for a removal
   */
  public record Difference(List<String> path, @Nullable YamlNode before, @Nullable YamlNode after) {
    /** Returns a line that begins with {@code +}, {@code -} or {@code ~}. Long values are cut. */
    @Override
    public String toString() {
      String place = String.join(" / ", path);
      if (before == null) {
        return "+ " + place + text(after);
      }
      return after == null
          ? "- " + place + text(before)
          : "~ " + place + text(before) + " ->" + text(after).replaceFirst("^:", "");
    }

    public static List<String> lines(List<Difference> all) {
      return all.stream().map(Difference::toString).toList();
    }
  }

  private final List<Difference> found = new ArrayList<>();

  private ClusterFileComparison() {}

  /** Returns the differences, with masked secrets. Form and comments of files do not matter. */
  public static List<Difference> differences(
      Configuration before, Configuration after, BiPredicate<AgentId, String> isPrivate) {
    Map<String, Integer> numbers = new HashMap<>();
    UnaryOperator<String> mask =
        secret ->
            Secrets.MASK + numbers.computeIfAbsent(secret, added -> numbers.size()) + Secrets.MASK;
    ClusterFileComparison comparison = new ClusterFileComparison();
    comparison.compare(
        List.of(),
        tree(Secrets.replace(comparableTo(after, before), isPrivate, mask)),
        tree(Secrets.replace(comparableTo(before, after), isPrivate, mask)));
    return comparison.found;
  }

  /** States the defaults of a CIB if it is compared with a cluster file, which has others. */
  private static Configuration comparableTo(Configuration other, Configuration configuration) {
    return other.fileDefaults() == null
        ? configuration
        : StatedDefaults.forClusterFile(configuration);
  }

  private static YamlNode tree(Configuration configuration) {
    try {
      return NamedItems.parse(ClusterFileWriter.writeSettings(configuration));
    } catch (InputException e) {
      throw new IllegalStateException("the generated configuration is not valid YAML", e);
    }
  }

  private void compare(List<String> path, @Nullable YamlNode before, @Nullable YamlNode after) {
    if (YamlEditor.hasSameContent(before, after)) {
      return;
    }
    var itemsBefore = Optional.ofNullable(before).flatMap(NamedItems::of).orElse(null);
    var itemsAfter = Optional.ofNullable(after).flatMap(NamedItems::of).orElse(null);
    int count = found.size();
    if (itemsBefore != null && itemsAfter != null) {
      Set<String> names = new LinkedHashSet<>(itemsBefore.keySet());
      names.addAll(itemsAfter.keySet());
      for (String name : names) {
        var inner = Stream.concat(path.stream(), Stream.of(withoutNumbers(name))).toList();
        compare(inner, itemsBefore.get(name), itemsAfter.get(name));
      }
    }
    if (found.size() == count) {
      YamlNode former = before == null ? null : withoutNumbers(before);
      found.add(new Difference(path, former, after == null ? null : withoutNumbers(after)));
    }
  }

  /** Returns a value after a colon, on one line; nothing for a missing value. */
  private static String text(@Nullable YamlNode shown) {
    if (shown == null || (shown instanceof YamlNode.Scalar scalar && scalar.isMissing())) {
      return "";
    }
    String text = YamlNodes.toLine(shown);
    return ": "
        + (text.length() <= MAX_VALUE_LENGTH ? text : text.substring(0, MAX_VALUE_LENGTH) + "…");
  }

  private static YamlNode withoutNumbers(YamlNode node) {
    return YamlNodes.replaceTexts(node, ClusterFileComparison::withoutNumbers);
  }

  private static String withoutNumbers(String text) {
    return NUMBERED_MASK.matcher(text).replaceAll(Secrets.MASK);
  }
}
