package dev.drover.format.cib;

import dev.drover.format.InputException;
import dev.drover.format.StatePositionFinder;
import dev.drover.format.cib.SettingReader.FormerNames;
import dev.drover.format.xml.XmlElement;
import dev.drover.format.xml.XmlReader;
import dev.drover.format.xml.XmlReader.XmlLimits;
import dev.drover.model.Grouping;
import dev.drover.model.fact.Finding;
import dev.drover.model.plan.StateReference;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds where a CIB contains what a decision is based on. */
public final class CibPositionFinder implements StatePositionFinder {
  private final String name;
  private final XmlElement root;
  private final Map<String, List<XmlElement>> elementsById;
  private final Map<String, List<XmlElement>> elementsByName;

  /**
   * Reads a CIB to its end, without closing the stream.
   *
   * @param name the name of the file
   * @throws InputException if the stream contains no XML document
   * @throws IOException if the stream cannot be read
   */
  public CibPositionFinder(InputStream input, String name) throws IOException, InputException {
    this.name = name;
    this.root = XmlReader.read(input, name, XmlLimits.DEFAULT);
    this.elementsById = root.selfAndDescendants().collect(Grouping.by(XmlElement::id));
    this.elementsByName = root.selfAndDescendants().collect(Grouping.by(XmlElement::name));
  }

  @Override
  public Optional<String> find(StateReference reference) {
    String owner = reference.owner();
    String part = reference.name();
    return (switch (reference.kind()) {
          case CLUSTER_OPTION -> values(elements("crm_config"), part);
          case RESOURCE_OPTION ->
              values(
                  owner.isEmpty()
                      ? elements("rsc_defaults")
                      : withId(owner).flatMap(resource -> resource.children("meta_attributes")),
                  part);
          case NODE_ATTRIBUTE, PROMOTION_SCORE ->
              values(Stream.concat(ofNode("node", owner), ofNode("node_state", owner)), part);
          case NODE -> ofNode("node_state", owner);
          case CONSTRAINT -> withId(part);
          case UTILIZATION -> withId(owner).flatMap(resource -> resource.children("utilization"));
          case TICKET -> elements("ticket_state").filter(ticket -> ticket.id().equals(part));
          case FAILURES ->
              ofNode("node_state", part)
                  .flatMap(XmlElement::selfAndDescendants)
                  .filter(history -> history.is("lrm_resource"))
                  .filter(history -> history.id().replaceFirst(":\\d+$", "").equals(owner));
          case QUORUM -> Stream.of(root);
        })
        .findFirst()
        .map(element -> name + ":" + element.line());
  }

  private Stream<XmlElement> elements(String elementName) {
    return elementsByName.getOrDefault(elementName, List.of()).stream();
  }

  private Stream<XmlElement> ofNode(String elementName, String node) {
    return elements(elementName).filter(element -> node.equals(element.get("uname")));
  }

  private Stream<XmlElement> withId(String id) {
    return elementsById.getOrDefault(id, List.of()).stream();
  }

  private static Stream<XmlElement> values(Stream<XmlElement> parts, String option) {
    return parts
        .flatMap(XmlElement::selfAndDescendants)
        .filter(element -> element.is("nvpair") && option.equals(element.get("name")));
  }

  @Override
  public Optional<Position> locate(Finding finding) {
    String part = finding.partName();
    Stream<XmlElement> parts =
        switch (finding.part()) {
          case SUBJECT -> Stream.empty();
          case OPTION ->
              Stream.concat(
                      subjectOf(finding),
                      finding.subjectKind() == Finding.SubjectKind.RESOURCE
                          ? elements("rsc_defaults")
                          : Stream.empty())
                  .flatMap(XmlElement::selfAndDescendants)
                  .filter(element -> element.is("nvpair"))
                  .filter(pair -> part.equals(FormerNames.currentOption(pair.get("name", ""))));
          case PARAMETER -> values(subjectOf(finding), part);
          case OPERATION ->
              subjectOf(finding)
                  .flatMap(resource -> resource.grandchildren("operations"))
                  .filter(operation -> part.equals(operation.get("name")));
          case CONSTRAINT, RESOURCE, FENCING_LEVEL, ALERT, TICKET -> withId(part);
          case KEY ->
              subjectOf(finding)
                  .flatMap(XmlElement::selfAndDescendants)
                  .filter(element -> part.equals(element.get("name")) || element.get(part) != null);
          case DEFAULT ->
              values(Stream.concat(elements("rsc_defaults"), elements("op_defaults")), part);
        };
    XmlElement found = parts.findFirst().or(() -> subjectOf(finding).findFirst()).orElse(root);
    return Optional.of(new Position(name, found.line(), found.column()));
  }

  private Stream<XmlElement> subjectOf(Finding finding) {
    return switch (finding.subjectKind()) {
      case CLUSTER -> elements("crm_config");
      case NODE -> ofNode("node", finding.subject());
      case RESOURCE -> withId(finding.subject());
    };
  }
}
