package dev.drover.format.cib;

import dev.drover.format.NodeNumber;
import dev.drover.format.xml.XmlElement;
import dev.drover.format.xml.XmlWriter;
import dev.drover.model.config.Secrets;
import dev.drover.model.status.ClusterState;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathFactoryConfigurationException;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Attr;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

/**
 * Finds parts of a cluster's state in its form as a Cluster Information Base, as Pacemaker's {@code
 * cibadmin --query} does.
 *
 * <p>Two things differ from a saved CIB. The ids of nodes are their {@link NodeNumber numbers}. A
 * node that is not in the cluster counts as offline, even if its fencing has not succeeded yet,
 * because agents connect to all nodes that are online.
 */
public final class CibQuery {

  private static final String SOURCE = "source";

  private CibQuery() {}

  /** Returns the complete state as XML, without secrets. */
  public static String all(ClusterState state) {
    return write(toPublicTree(state, false));
  }

  /**
   * Returns the same with the commands of checks and roles, from which a lost cluster is rebuilt.
   */
  public static String allWithCommands(ClusterState state) {
    return write(toPublicTree(state, true));
  }

  /**
   * Returns the elements that an XPath expression selects, as XML. Several elements are children of
   * an element {@code xpath-query}.
   *
   * @return null if nothing matches
   * @throws IllegalArgumentException if the expression is invalid; the message is for people
   */
  public static @Nullable String find(ClusterState state, String xpath) {
    List<XmlElement> matches = select(toDocument(toPublicTree(state, false)), xpath);
    if (matches.isEmpty()) {
      return null;
    }
    if (matches.size() == 1) {
      return write(matches.get(0));
    }
    XmlElement list = XmlElement.of("xpath-query");
    list.children().addAll(matches);
    return write(list);
  }

  private static XmlElement toPublicTree(ClusterState state, boolean showsCommands) {
    XmlElement tree = CibWriter.toTree(state);
    tree.selfAndDescendants()
        .filter(element -> element.is("instance_attributes"))
        .flatMap(parameters -> parameters.children("nvpair"))
        .forEach(CibQuery::maskValue);

    tree.selfAndDescendants()
        .filter(element -> element.is("meta_attributes"))
        .flatMap(options -> options.children("nvpair"))
        .filter(option ->
            Secrets.isSecretName(option.get("name", ""))
                || (!showsCommands && Secrets.isCommand(option.get("name", ""))))
        .forEach(CibQuery::maskValue);
    String leader = tree.get("dc-uuid");
    tree.selfAndDescendants()
        .filter(element -> element.is("node", "node_state"))
        .forEach(node -> {
          boolean isLeader = node.id().equals(leader);
          adaptNode(node);
          if (isLeader) {
            tree.attributes().put("dc-uuid", node.id());
          }
        });
    return tree;
  }

  private static void maskValue(XmlElement parameter) {
    String name = parameter.get("name", "");
    parameter
        .attributes()
        .computeIfPresent("value", (key, value) -> Secrets.maskValue(name, value));
  }

  private static void adaptNode(XmlElement node) {
    String number = Long.toString(NodeNumber.of(node.id(), node.get("uname", node.id())));
    node.attributes().put("id", number);
    node.children().stream()
        .filter(child -> child.is("transient_attributes", "lrm"))
        .forEach(child -> child.attributes().put("id", number));
    if ("false".equals(node.get("in_ccm"))) {
      node.attributes().put("crmd", "offline");
    }
  }

  private static List<XmlElement> select(Document document, String xpath) {
    NodeList nodes;
    try {
      XPathFactory factory = XPathFactory.newDefaultInstance();
      factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
      nodes = (NodeList) factory.newXPath().evaluate(xpath, document, XPathConstants.NODESET);
    } catch (XPathExpressionException invalid) {
      throw new IllegalArgumentException(
          "found `%s`, expected an XPath expression that selects elements".formatted(xpath),
          invalid);
    } catch (XPathFactoryConfigurationException e) {
      throw new IllegalStateException(e);
    }
    List<XmlElement> matches = new ArrayList<>();
    for (int i = 0; i < nodes.getLength(); i++) {
      Node node =
          nodes.item(i) instanceof Attr attribute ? attribute.getOwnerElement() : nodes.item(i);
      if (node.getUserData(SOURCE) instanceof XmlElement element) {
        matches.add(element);
      }
    }
    return matches;
  }

  private static Document toDocument(XmlElement root) {
    Document document;
    try {
      document = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().newDocument();
    } catch (ParserConfigurationException e) {
      throw new IllegalStateException(e);
    }
    document.appendChild(toNode(document, root));
    return document;
  }

  private static Element toNode(Document document, XmlElement element) {
    Element node = document.createElement(element.name());
    node.setUserData(SOURCE, element, null);
    element.attributes().forEach(node::setAttribute);
    element.children().forEach(child -> node.appendChild(toNode(document, child)));
    return node;
  }

  private static String write(XmlElement element) {
    StringWriter text = new StringWriter();
    XmlWriter xml = new XmlWriter(text);
    xml.writeTree(element);
    xml.endDocument();
    return text.toString().stripTrailing();
  }
}
