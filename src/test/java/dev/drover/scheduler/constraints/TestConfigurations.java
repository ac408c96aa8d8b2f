package dev.drover.scheduler.constraints;

import dev.drover.format.cib.CibReader;
import dev.drover.model.config.Configuration;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.Collectors;

/** Creates configurations with constraints for tests. */
final class TestConfigurations {
  private TestConfigurations() {}

  /**
   * Creates a configuration with the given primitives and constraints. It also has a clone C of c,
   * a bundle B with a promotable b1, a template T for t1 and t2, and a tag G for a and b.
   */
  static Configuration withConstraints(String constraints, String... primitives) {
    String resources =
        Arrays.stream(primitives)
            .map(name -> primitive(name, "class=\"ocf\" type=\"Dummy\""))
            .collect(Collectors.joining());
    String cib =
        "<cib><configuration><nodes><node id=\"1\" uname=\"n1\"/><node id=\"2\" uname=\"n2\"/></nodes><resources>"
            + resources
            + "<clone id=\"C\">"
            + primitive("c", "class=\"ocf\" type=\"Dummy\"")
            + "</clone>"
            + "<bundle id=\"B\"><podman image=\"i\" replicas=\"2\" promoted-max=\"1\"/>"
            + "<network control-port=\"3121\"/>"
            + primitive("b1", "class=\"ocf\" type=\"Dummy\"")
            + "</bundle>"
            + "<template id=\"T\" class=\"ocf\" type=\"Dummy\"/>"
            + primitive("t1", "template=\"T\"")
            + primitive("t2", "template=\"T\"")
            + "</resources><tags><tag id=\"G\"><obj_ref id=\"a\"/><obj_ref id=\"b\"/></tag></tags><constraints>"
            + constraints
            + "</constraints></configuration></cib>";
    try {
      return CibReader.read(
              new ByteArrayInputStream(cib.getBytes(StandardCharsets.UTF_8)), "test", warning -> {})
          .configuration();
    } catch (Exception unusable) {
      throw new AssertionError(unusable.getMessage(), unusable);
    }
  }

  private static String primitive(String name, String attributes) {
    return "<primitive id=\"" + name + "\" " + attributes + "/>";
  }
}
