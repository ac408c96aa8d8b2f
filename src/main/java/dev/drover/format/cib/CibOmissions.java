package dev.drover.format.cib;

import dev.drover.format.configuration.ConfigurationWithTemplates;
import dev.drover.format.xml.XmlElement;
import dev.drover.model.config.AlertConfig;
import dev.drover.model.config.Configuration.FencingLevel;
import dev.drover.model.config.ResourceConfig;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names the parts of a CIB that the configuration which was read from it does not contain. */
final class CibOmissions {
  private static final List<String> INSTANCE_ATTRIBUTES =
      List.of("rsc-instance", "with-rsc-instance", "first-instance", "then-instance");

  private final List<String> omissions = new ArrayList<>();

  /** The ids of those elements that the reader skips if they are invalid. */
  private final Set<String> readIds;

  private CibOmissions(ConfigurationWithTemplates content) {
    readIds =
        Stream.of(
                content.templates().stream().map(ResourceConfig::id),
                content.configuration().alerts().stream().map(AlertConfig::id),
                content.configuration().fencingLevels().stream().map(FencingLevel::id))
            .flatMap(ids -> ids)
            .collect(Collectors.toSet());
  }

  /** Returns one line for each part. */
  static List<String> find(XmlElement cib, ConfigurationWithTemplates content) {
    CibOmissions finder = new CibOmissions(content);
    finder.omissions.add("comments, `epoch`, and the ids of settings, operations and rules");
    if (cib.grandchildren("status").findAny().isPresent()) {
      finder.omissions.add(CibReader.OMITTED_STATUS);
    }
    cib.grandchildren("configuration").forEach(section -> finder.search(section, section.name()));
    return finder.omissions;
  }

  /**
   * Searches an element and its descendants.
   *
   * @param parent the name of the nearest enclosing element that has one
   */
  private void search(XmlElement element, String parent) {
    String name = element.get("uname", element.get("id", parent));
    if (element.is("acls")) {
      element
          .children()
          .forEach(each -> omissions.add("%s: Drover has no access control lists".formatted(each)));
      return;
    }
    if (element.is("template", "alert", "fencing-level") && !readIds.contains(element.id())) {
      omissions.add("%s: it is invalid".formatted(element));
      return;
    }
    if (!element.get("description", "").isEmpty()) {
      omissions.add("the description of %s".formatted(name));
    }
    if (element.get("id-ref") != null) {
      omissions.add(
          "the link from %s to %s by `id-ref`: it has a copy"
              .formatted(parent, element.get("id-ref", "")));
    }
    if (element.is("nvpair") && element.get("id-ref") == null && element.get("value") == null) {
      omissions.add("%s in %s: it has no value".formatted(element.get("name", ""), parent));
    }
    if (element.child("lifetime").isPresent() && !element.is("rsc_location")) {
      omissions.add("the lifetime of %s: it has no effect".formatted(name));
    }
    INSTANCE_ATTRIBUTES.stream()
        .filter(attribute -> element.get(attribute) != null)
        .forEach(attribute ->
            omissions.add("`%s` of %s: Drover does not know it".formatted(attribute, name)));
    CibVocabulary.findUnknown(element)
        .forEach(part -> omissions.add("%s of %s: Drover does not know it".formatted(part, name)));
    searchRepeatedValues(element, name);
    element.children().forEach(child -> search(child, name));
  }

  /** Finds values that never count, because another one of the same name always applies. */
  private void searchRepeatedValues(XmlElement owner, String ownerName) {
    for (String setName : SettingEditor.SETS) {
      Set<String> names = new HashSet<>();
      owner
          .children(setName)
          .filter(set -> set.child("rule").isEmpty())
          .flatMap(set -> set.children("nvpair"))
          .map(pair -> pair.get("name", ""))
          .filter(name -> !name.isEmpty() && !names.add(name))
          .forEach(name ->
              omissions.add(
                  "further values of %s in %s: only one counts".formatted(name, ownerName)));
    }
  }
}
