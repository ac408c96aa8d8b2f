package dev.drover.model.config;

import dev.drover.model.ResourceKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the resources that would take a signer or a promotable clone along if they left a node:
 * those that are colocated with one, or follow a signer in its group.
 */
final class Companions {
  private final Configuration configuration;

  /** The signers and promotable clones, with all their parts. */
  private final Set<String> anchors = new HashSet<>();

  private final Set<String> companions = new HashSet<>();

  private final Map<String, List<String>> resourcesByTemplate;

  /** The outermost resources that no colocation has added yet, by the names of all their parts. */
  private final Map<String, ResourceConfig> remaining = new HashMap<>();

  private Companions(Configuration configuration) {
    this.configuration = configuration;
    this.resourcesByTemplate = configuration.resourcesByTemplate();
    for (ResourceConfig outermost : configuration.resources()) {
      namesIn(outermost).forEach(name -> remaining.put(name, outermost));
    }
  }

  /** Returns the names of such resources and of their members. */
  static Set<String> in(Configuration configuration) {
    Companions search = new Companions(configuration);
    search.findAnchors();
    int known = -1;
    while (!search.anchors.isEmpty() && known < search.companions.size()) {
      known = search.companions.size();
      configuration.colocations().forEach(search::addDependents);
    }
    return search.companions;
  }

  private void findAnchors() {
    Map<String, String> general = SettingSet.combine(configuration.resourceDefaults());
    for (ResourceConfig outermost : configuration.resources()) {
      List<String> parts = namesIn(outermost).toList();
      if (DefaultSettings.isPromotableClone(outermost, general)) {
        anchors.addAll(parts);
      } else if (outermost.selfAndDescendants().anyMatch(SignerOptions::areSetIn)) {
        anchors.addAll(parts);
        addMembersAfterSigners(outermost);
      }
    }
  }

  private void addMembersAfterSigners(ResourceConfig outermost) {
    if (outermost.kind() != ResourceKind.GROUP || SignerOptions.areSetIn(outermost)) {
      return;
    }
    List<String> later = new ArrayList<>();
    for (ResourceConfig member : outermost.members()) {
      later.add(member.id());
      if (SignerOptions.areSetIn(member)) {
        later.clear();
      }
    }
    companions.addAll(later);
  }

  /** Each member of a set counts as depending on the others. */
  private void addDependents(ColocationConstraint colocation) {
    List<String> inSets =
        colocation.sets().stream().flatMap(set -> set.resources().stream()).toList();
    boolean canMoveAnchor =
        !Boolean.FALSE.equals(colocation.influence())
            && expand(Stream.concat(Stream.ofNullable(colocation.primary()), inSets.stream()))
                .anyMatch(name -> anchors.contains(name) || companions.contains(name));
    if (canMoveAnchor) {
      expand(Stream.concat(Stream.ofNullable(colocation.dependent()), inSets.stream()))
          .filter(name -> !anchors.contains(name))
          .forEach(this::addOutermost);
    }
  }

  private void addOutermost(String part) {
    ResourceConfig outermost = remaining.get(part);
    if (outermost != null) {
      List<String> names = namesIn(outermost).toList();
      companions.addAll(names);
      names.forEach(remaining::remove);
    }
  }

  /** Replaces tags and templates by their resources. */
  private Stream<String> expand(Stream<String> names) {
    return names
        .flatMap(name -> configuration.tags().getOrDefault(name, List.of(name)).stream())
        .flatMap(name -> resourcesByTemplate.getOrDefault(name, List.of(name)).stream());
  }

  private static Stream<String> namesIn(ResourceConfig resource) {
    return resource.selfAndDescendants().map(ResourceConfig::id);
  }
}
