package dev.drover.format.yaml;

import dev.drover.format.InputException;
import dev.drover.model.Score;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds parts of a cluster file that have no effect, so that the configuration does not contain
 * them, but that members of the first release reject all the same.
 */
public final class IneffectiveParts {
  /** The kinds of resources for which the first release knows no parameters. */
  private static final Set<String> COLLECTIVE_KINDS = Set.of("group", "clone", "bundle");

  private final List<String> found = new ArrayList<>();

  private IneffectiveParts() {}

  /**
   * Describes these parts, such as {@code the score 0 of node1}.
   *
   * @throws InputException if the text is not YAML
   */
  public static List<String> find(String text, String name) throws InputException {
    ProblemCollector problems = ProblemCollector.forStoredText(name);
    YamlNode root = YamlTreeReader.parse(text, problems);
    problems.throwIfAny();
    IneffectiveParts parts = new IneffectiveParts();
    if (get(root, "nodes") instanceof YamlNode.Mapping nodes) {
      nodes.entries().forEach((node, entry) -> parts.searchNode(node, entry.value()));
    }
    parts.searchResources(get(root, "resources"));
    if (isEmpty(get(root, "alerts"))) {
      parts.found.add("the empty `alerts`");
    }
    return parts.found;
  }

  private static @Nullable YamlNode get(@Nullable YamlNode node, String key) {
    YamlNode.Entry entry =
        node instanceof YamlNode.Mapping mapping ? mapping.entries().get(key) : null;
    return entry == null ? null : entry.value();
  }

  private static boolean isEmpty(@Nullable YamlNode node) {
    return node instanceof YamlNode.Mapping mapping && mapping.entries().isEmpty()
        || node instanceof YamlNode.Sequence list && list.items().isEmpty()
        || node instanceof YamlNode.Scalar text && text.value().isEmpty();
  }

  private void searchNode(String name, YamlNode node) {
    if (get(node, "score") instanceof YamlNode.Scalar score
        && Score.parse(score.value(), Score.ZERO).equals(Score.ZERO)) {
      found.add("the score 0 of " + name);
    }
  }

  private void searchResources(@Nullable YamlNode resources) {
    if (resources instanceof YamlNode.Sequence list) {
      list.items().forEach(this::searchResource);
    }
  }

  private void searchResource(@Nullable YamlNode resource) {
    if (!(resource instanceof YamlNode.Mapping mapping)) {
      return;
    }
    for (Map.Entry<String, YamlNode.Entry> entry : mapping.entries().entrySet()) {
      if (COLLECTIVE_KINDS.contains(entry.getKey()) && isEmpty(get(resource, "parameters"))) {
        found.add("the empty `parameters` of " + entry.getValue().value().displayText());
      }
    }
    searchResources(get(resource, "members"));
    searchResource(get(resource, "of"));
  }
}
