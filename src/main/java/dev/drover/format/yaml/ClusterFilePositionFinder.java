package dev.drover.format.yaml;

import dev.drover.format.InputException;
import dev.drover.format.StatePositionFinder;
import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.Configuration.FencingLevel;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.ResourceSet;
import dev.drover.model.fact.Finding;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.StateReference.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds where a cluster file contains what a decision is based on. */
public final class ClusterFilePositionFinder implements StatePositionFinder {
  private static final List<String> RESOURCE_KEYS =
      List.of("primitive", "group", "clone", "bundle", "template");

  private final String name;
  private final YamlNode root;
  private final Map<String, TextPosition> constraints = new HashMap<>();
  private final Map<String, YamlNode> resources = new HashMap<>();
  private final List<String> levelIds;

  /**
   * Reads the text of a cluster file, or of a scenario that contains a whole cluster.
   *
   * @param name the name of the file
   * @throws InputException if the text is invalid
   */
  public ClusterFilePositionFinder(String text, String name) throws InputException {
    this.name = name;
    ProblemCollector problems = ProblemCollector.forStoredText(name);
    YamlNode file = YamlTreeReader.parse(text, problems);
    this.root = entry(file, "cluster").filter(YamlNode.Mapping.class::isInstance).orElse(file);
    Configuration configuration = ClusterFileReader.read(root, problems, null).configuration();
    mappings(root).forEach(this::indexResource);
    readConstraints(configuration);
    this.levelIds = configuration.fencingLevels().stream().map(FencingLevel::id).toList();
    problems.throwIfAny();
  }

  /**
   * Constraints without an id get one that follows from their content, in the order of the file.
   */
  private void readConstraints(Configuration configuration) {
    Map<String, Iterator<List<String>>> idsByKey =
        Map.of(
            "locate",
                configuration.locations().stream().map(ClusterFilePositionFinder::idsOf).iterator(),
            "colocate",
                configuration.colocations().stream()
                    .map(each -> withSets(each.id(), each.sets()))
                    .iterator(),
            "order",
                configuration.orders().stream()
                    .map(each -> withSets(each.id(), each.sets()))
                    .iterator(),
            "ticket",
                configuration.tickets().stream()
                    .map(each -> withSets(each.id(), each.sets()))
                    .iterator());
    for (YamlNode item : entry(root, "constraints").map(YamlNodes::items).orElse(List.of())) {
      idsByKey.entrySet().stream()
          .filter(ids -> isOfType(item, ids.getKey()) && ids.getValue().hasNext())
          .findFirst()
          .ifPresent(
              ids -> ids.getValue().next().forEach(id -> constraints.put(id, item.position())));
    }
  }

  private static boolean isOfType(YamlNode constraint, String key) {
    return constraint instanceof YamlNode.Mapping map
        && map.entries().keySet().stream()
            .anyMatch(word -> word.equals(key) || word.startsWith(key + "-"));
  }

  private static List<String> idsOf(LocationConstraint constraint) {
    List<String> ids = withSets(constraint.id(), constraint.sets());
    constraint.rules().forEach(rule -> ids.add(rule.id()));
    return ids;
  }

  private static List<String> withSets(String id, List<ResourceSet> sets) {
    List<String> ids = new ArrayList<>(List.of(id));
    sets.forEach(set -> ids.add(set.id()));
    return ids;
  }

  @Override
  public Optional<String> find(StateReference reference) {
    return findPosition(reference).map(position -> name + ":" + position.line());
  }

  /** Returns the position of a parameter, or of its resource if the parameter is not set there. */
  private Optional<TextPosition> findParameter(String resource, String parameter) {
    return findResource(resource)
        .map(found ->
            entry(found, "parameters")
                .flatMap(values -> findKey(values, parameter))
                .orElseGet(found::position));
  }

  private Optional<TextPosition> findPosition(StateReference reference) {
    String owner = reference.owner();
    return switch (reference.kind()) {
      case CLUSTER_OPTION ->
          entry(root, "options").flatMap(part -> findKey(part, reference.name()));
      case RESOURCE_OPTION ->
          owner.isEmpty()
              ? entry(root, "defaults").flatMap(defaults -> findKey(defaults, reference.name()))
              : findResource(owner)
                  .flatMap(resource -> findResourceOption(resource, reference.name()));
      case NODE_ATTRIBUTE ->
          entry(root, "nodes")
              .flatMap(nodes -> entry(nodes, owner))
              .flatMap(node -> entry(node, "attributes"))
              .flatMap(attributes -> findKey(attributes, reference.name()));
      case NODE ->
          entry(root, "nodes")
              .flatMap(nodes -> entry(nodes, owner))
              .flatMap(node -> findKey(node, "state"));
      case CONSTRAINT -> Optional.ofNullable(constraints.get(reference.name()));
      case UTILIZATION -> findResource(owner).flatMap(resource -> findKey(resource, "utilization"));
      case TICKET -> entry(root, "tickets").flatMap(tickets -> findKey(tickets, reference.name()));
      case QUORUM -> findKey(root, "quorate");
      case FAILURES, PROMOTION_SCORE -> Optional.empty();
    };
  }

  /** Returns the position of an option of a resource or of its template. */
  private Optional<TextPosition> findResourceOption(YamlNode resource, String option) {
    return entry(resource, "options")
        .flatMap(options -> findKey(options, option))
        .or(() ->
            entry(resource, "template")
                .flatMap(template ->
                    entry(root, "templates")
                        .flatMap(all ->
                            findResource(all, RESOURCE_KEYS, template.displayText().toString())))
                .flatMap(template -> entry(template, "options"))
                .flatMap(options -> findKey(options, option)));
  }

  private void indexResource(YamlNode.Mapping map) {
    for (String key : RESOURCE_KEYS) {
      String resource = YamlNodes.getText(map, key);
      if (resource != null) {
        resources.putIfAbsent(resource, map);
      }
    }
  }

  private Optional<YamlNode> findResource(String resource) {
    return Optional.ofNullable(resources.get(resource));
  }

  private static Optional<YamlNode> findResource(
      YamlNode part, List<String> kinds, String resource) {
    return mappings(part)
        .filter(map -> kinds.stream().anyMatch(key -> resource.equals(YamlNodes.getText(map, key))))
        .map(map -> (YamlNode) map)
        .findFirst();
  }

  private static Optional<YamlNode> entry(YamlNode node, String key) {
    return Optional.ofNullable(YamlNodes.get(YamlNodes.asMap(node), key));
  }

  /** Returns the position of the first key with this name in a part of the file. */
  private static Optional<TextPosition> findKey(YamlNode part, String key) {
    return mappings(part)
        .filter(map -> map.entries().containsKey(key))
        .map(map -> map.entries().get(key).keyPosition())
        .findFirst();
  }

  private static Stream<YamlNode.Mapping> mappings(YamlNode node) {
    if (node instanceof YamlNode.Mapping map) {
      return Stream.concat(
          Stream.of(map),
          map.entries().values().stream().flatMap(entry -> mappings(entry.value())));
    }
    if (node instanceof YamlNode.Sequence list) {
      return list.items().stream().flatMap(ClusterFilePositionFinder::mappings);
    }
    return Stream.empty();
  }

  @Override
  public Optional<Position> locate(Finding finding) {
    TextPosition position =
        findPart(finding).or(() -> findSubject(finding)).orElseGet(root::position);
    return Optional.of(new Position(name, position.line(), position.column()));
  }

  private Optional<TextPosition> findPart(Finding finding) {
    String part = finding.partName();
    String subject = finding.subject();
    return switch (finding.part()) {
      case SUBJECT -> Optional.empty();
      case OPTION ->
          switch (finding.subjectKind()) {
            case CLUSTER -> findPosition(new StateReference(Kind.CLUSTER_OPTION, "", part));
            case NODE -> findPosition(new StateReference(Kind.NODE_ATTRIBUTE, subject, part));
            case RESOURCE ->
                findPosition(new StateReference(Kind.RESOURCE_OPTION, subject, part))
                    .or(() -> findPosition(new StateReference(Kind.RESOURCE_OPTION, "", part)));
          };
      case PARAMETER -> findParameter(subject, part);
      case OPERATION ->
          findResource(subject)
              .flatMap(resource -> entry(resource, "operations"))
              .flatMap(operations ->
                  findKey(operations, part)
                      .or(() ->
                          findResource(operations, List.of("operation"), part)
                              .map(YamlNode::position)));
      case CONSTRAINT -> Optional.ofNullable(constraints.get(part));
      case RESOURCE -> findResource(part).map(YamlNode::position);
      case KEY -> contentOfSubject(finding).flatMap(content -> findKey(content, part));
      case DEFAULT -> findPosition(new StateReference(Kind.RESOURCE_OPTION, "", part));
      case FENCING_LEVEL ->
          entry(root, "fencing")
              .filter(levels -> levelIds.contains(part))
              .map(levels -> YamlNodes.items(levels).get(levelIds.indexOf(part)).position());
      case ALERT -> findResource(root, List.of("alert"), part).map(YamlNode::position);
      case TICKET -> findPosition(new StateReference(Kind.TICKET, "", part));
    };
  }

  private Optional<YamlNode> contentOfSubject(Finding finding) {
    return switch (finding.subjectKind()) {
      case CLUSTER -> Optional.of(root);
      case NODE -> entry(root, "nodes").flatMap(nodes -> entry(nodes, finding.subject()));
      case RESOURCE -> findResource(finding.subject());
    };
  }

  private Optional<TextPosition> findSubject(Finding finding) {
    String subject = finding.subject();
    return switch (finding.subjectKind()) {
      case CLUSTER -> findKey(root, entry(root, "options").isPresent() ? "options" : "nodes");
      case NODE ->
          entry(root, "nodes")
              .flatMap(nodes ->
                  nodes instanceof YamlNode.Sequence list
                      ? list.items().stream()
                          .filter(item -> subject.contentEquals(item.displayText()))
                          .findFirst()
                          .map(YamlNode::position)
                      : findKey(nodes, subject));
      case RESOURCE -> findResource(subject).map(YamlNode::position);
    };
  }
}
