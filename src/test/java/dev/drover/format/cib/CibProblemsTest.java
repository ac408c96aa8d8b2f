package dev.drover.format.cib;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.xml.XmlReader.XmlLimits;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

/**
 * Checks that invalid CIBs cause an {@link InputException} with positions, and no other exception.
 */
class CibProblemsTest {
  private static final XmlLimits SMALL_LIMITS = new XmlLimits(10_000, 100, 10, 10, 100, 3);

  private static List<InputProblem> problems(byte[] text) {
    ByteArrayInputStream input = new ByteArrayInputStream(text);
    return assertThrows(
            InputException.class,
            () -> CibReader.read(CibReader.parse(input, "c.xml", SMALL_LIMITS), warning -> {}))
        .problems();
  }

  private static String problem(String text) {
    List<InputProblem> problems = problems(text.getBytes(StandardCharsets.UTF_8));
    assertEquals(1, problems.size(), problems.toString());
    return problems.get(0).toString().replace(System.lineSeparator(), "\n");
  }

  private static String withConstraints(String constraints) {
    return "<cib><configuration><resources>\n<primitive id='web' class='ocf' type='A'/></resources>\n<constraints>\n"
        + constraints
        + "</constraints></configuration></cib>";
  }

  @Test
  void suggestsSimilarResourceForUnknownOne() {
    assertEquals(
        "c.xml:4:1: found `wbe`, expected the id of a resource, template or tag in `rsc`\nhint: did you mean `web`?",
        problem(withConstraints("<rsc_location id='l' rsc='wbe' node='n1' score='1'/>")));
  }

  @Test
  void checksValuesOfEveryType() {
    assertEquals(
        "c.xml:4:1: found `INFINTY`, expected a score in `score`: an integer, INFINITY or -INFINITY\n"
            + "hint: did you mean `INFINITY`?",
        problem(withConstraints("<rsc_location id='l' rsc='web' node='n1' score='INFINTY'/>")));
    assertEquals(
        "c.xml:4:1: found `maybe`, expected `true` or `false` in `symmetrical`",
        problem(withConstraints("<rsc_order id='o' first='web' then='web' symmetrical='maybe'/>")));
    assertEquals(
        "c.xml:4:1: found `Promted`, expected a role in `rsc-role`: Started, Stopped, Promoted, Unpromoted\n"
            + "hint: did you mean `Promoted`?",
        problem(withConstraints("<rsc_ticket id='t' rsc='web' ticket='x' rsc-role='Promted'/>")));
    assertEquals(
        "c.xml:1:43: found `first`, expected an integer in `index`",
        problem(
            "<cib><configuration><fencing-topology>    <fencing-level id='l' target='n' index='first' devices=''/>"
                + "</fencing-topology></configuration></cib>"));
  }

  @Test
  void reportsMissingAttributes() {
    assertEquals(
        "c.xml:4:1: found `<rsc_order id=\"o\">`, expected an attribute `then`",
        problem(withConstraints("<rsc_order id='o' first='web'/>")));
    assertEquals(
        "c.xml:1:32: found `<primitive id=\"a\">`, expected an attribute `type`",
        problem(
            "<cib><configuration><resources><primitive id='a' class='ocf'/></resources></configuration></cib>"));
    assertEquals(
        "c.xml:1:32: found `nowhere`, expected the id of a template",
        problem(
            "<cib><configuration><resources><primitive id='a' template='nowhere' class='ocf' type='A'/>"
                + "</resources></configuration></cib>"));
  }

  @Test
  void reportsDuplicateId() {
    assertEquals(
        "c.xml:2:1: found `a`, expected an id that no other <primitive> has",
        problem(
            "<cib><configuration><resources><primitive id='a' class='ocf' type='A'/>\n"
                + "<primitive id='a' class='ocf' type='A'/></resources></configuration></cib>"));
  }

  @Test
  void reportsReferenceToMissingElement() {
    assertThat(
            problem(
                "<cib><configuration><rsc_defaults><meta_attributes id-ref='gone'/></rsc_defaults>"
                    + "</configuration></cib>"))
        .contains("found `gone`, expected the id of a <meta_attributes> element");
  }

  @Test
  void rejectsOtherDocuments() {
    assertEquals(
        "c.xml:1:1: found `<cab>`, expected <cib> as the root element\nhint: did you mean `<cib>`?",
        problem("<cab/>"));
    assertEquals(
        "c.xml:2:20: found `Unexpected close tag </cib>; expected </configuration>.`, expected well-formed XML",
        problem("<cib>\n<configuration></cib>"));
    assertThat(problem("")).contains("expected well-formed XML");
    assertThat(problem("cluster: yaml")).contains("expected well-formed XML");
  }

  @Test
  void rejectsDocumentTypesAndEntities() {
    assertEquals(
        "c.xml:1:1: found `<!DOCTYPE`, expected no document type",
        problem("<!DOCTYPE cib [<!ENTITY e SYSTEM 'file:///etc/hostname'>]><cib dc-uuid='&e;'/>"));
    assertThat(problem("<cib dc-uuid='&e;'/>")).contains("expected well-formed XML");
  }

  @Test
  void rejectsInputAboveTheLimits() throws Exception {
    assertThat(problem("<cib>" + "<x/>".repeat(200) + "</cib>"))
        .contains("expected a document within the limits");
    assertThat(problem("<cib>" + "<x>".repeat(20))).contains("within the limits");
    assertThat(problem("<cib a='" + "x".repeat(200) + "'/>")).contains("within the limits");
    ByteArrayOutputStream bomb = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(bomb)) {
      out.write("<cib>".getBytes(StandardCharsets.UTF_8));
      for (int i = 0; i < 1000; i++) {
        out.write(" ".repeat(10_000).getBytes(StandardCharsets.UTF_8));
      }
    }
    assertThat(problems(bomb.toByteArray()).get(0).expected()).contains("within the limits");
  }

  @Test
  void reportsDamagedArchives() throws Exception {
    ByteArrayOutputStream gzip = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(gzip)) {
      out.write("<cib/>".getBytes(StandardCharsets.UTF_8));
    }
    byte[] truncated = Arrays.copyOf(gzip.toByteArray(), gzip.size() - 6);
    assertEquals("a complete gzip file", problems(truncated).get(0).expected());
    byte[] invalidBzip2 = "BZh9 not really".getBytes(StandardCharsets.UTF_8);
    assertEquals("a complete bzip2 file", problems(invalidBzip2).get(0).expected());
  }

  @Test
  void stopsAfterTooManyMistakes() {
    String wrong = "<rsc_order id='o%d' first='x' then='web'/>";
    StringBuilder constraints = new StringBuilder();
    for (int i = 0; i < 10; i++) {
      constraints.append(wrong.formatted(i));
    }
    assertEquals(
        3,
        problems(withConstraints(constraints.toString()).getBytes(StandardCharsets.UTF_8)).size());
  }

  @Test
  void corruptInputCausesInputExceptionsOnly() throws Exception {
    byte[] valid = CibText.of(new RandomStates(7).next()).getBytes(StandardCharsets.UTF_8);
    Random random = new Random(7);
    for (int i = 0; i < 500; i++) {
      byte[] corrupt = valid.clone();
      for (int edits = 1 + random.nextInt(5); edits > 0; edits--) {
        corrupt[random.nextInt(corrupt.length)] = (byte) random.nextInt(256);
      }
      try {
        CibReader.read(new ByteArrayInputStream(corrupt), "c.xml", warning -> {});
      } catch (InputException exception) {
        assertTrue(!exception.problems().isEmpty());
      }
    }
  }
}
