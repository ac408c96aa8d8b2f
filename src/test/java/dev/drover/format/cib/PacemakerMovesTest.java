package dev.drover.format.cib;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.format.InputException;
import dev.drover.model.config.Configuration;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Removes the constraints of {@code crm_resource --move} from a CIB. */
class PacemakerMovesTest {
  private static final String CIB =
      """
      <cib><configuration><crm_config/>
        <nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes>
        <resources>
          <primitive id="web" class="ocf" provider="acme" type="web"/>
          <primitive id="db" class="ocf" provider="acme" type="db"/>
        </resources>
        <constraints>
          <!-- made by hand -->
          <rsc_location id="home" rsc="web" node="a" score="50"/>
          <rsc_location id="cli-prefer-web" rsc="web" role="Started" node="b" score="INFINITY"/>
          <rsc_location id="cli-ban-web-on-a" rsc="web" role="Started">
            <rule id="cli-ban-web-on-a-rule" score="-INFINITY" boolean-op="and">
              <expression id="cli-ban-web-on-a-expr" attribute="#uname" operation="eq" value="a"/>
            </rule>
          </rsc_location>
          <rsc_location id="cli-prefer-db" rsc="db" node="a" score="INFINITY"/>
        </constraints>
      </configuration><status/></cib>
      """;

  private static Configuration read(String text) {
    try {
      return CibReader.read(
              new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)),
              "cib.xml",
              warning -> {})
          .configuration();
    } catch (InputException invalid) {
      throw new IllegalArgumentException(invalid);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void removesOnlyMovesOfOneResource() {
    List<String> ids = PacemakerMoves.findIds(read(CIB), "web", (node, role) -> true);
    assertEquals(List.of("cli-prefer-web", "cli-ban-web-on-a"), ids);
    String expected =
        CIB.replaceAll("(?s) *<rsc_location id=\"cli-prefer-web.*?</rsc_location>\n", "");
    assertEquals(Optional.of(expected), PacemakerMoves.remove(ids, CIB, PacemakerMovesTest::read));
  }

  @Test
  void doubtfulTextIsNotChanged() {
    String odd =
        CIB.replace("rsc_location id=\"cli-prefer-db\"", "rsc_location id=\"cli&#45;prefer-db\"");
    assertEquals(
        Optional.empty(),
        PacemakerMoves.remove(List.of("cli-prefer-db"), odd, PacemakerMovesTest::read));
  }
}
