package dev.drover.rules.source;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder.RuleFile;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class RuleCatalogueTest {
  private static final Path SMALL = Path.of("src/test/resources/rules/small");

  @Test
  void listsRulesWithPositionAndFileHeader() {
    RuleCatalogue catalogue = RuleCatalogue.read(SMALL);
    assertEquals(
        List.of(
            new RuleDescription(
                "1-assess",
                "1-assess/nodes.drl",
                7,
                "A node that is online is usable",
                "Derives which nodes can be used: a node that was seen online.",
                """
                rule "A node that is online is usable"
                when
                  Seen(online, $node : node)
                then
                  insertLogical(new Usable($node));
                end\
                """),
            new RuleDescription(
                "2-fence",
                "2-fence/fence.drl",
                4,
                "A node that is not usable is fenced where another is left",
                "Derives who must be fenced.",
                """
                rule "A node that is not usable is fenced where another is left"
                when
                  Seen($node : node)
                  not Usable(node == $node)
                  accumulate(Usable($other : node); $spares : count($other); $spares > 0)
                then
                  insertLogical(new Isolate($node, $spares.intValue()));
                end\
                """)),
        catalogue.rules());
    assertEquals(List.of("1-assess", "2-fence"), catalogue.stages());
  }

  @Test
  void findsRulesInEveryLayout() {
    String text =
        "import a.B; rule 'one' when then\nend rule\n  \"two\" when then\nend\nrule three";
    RuleFolder folder = new RuleFolder(SMALL, List.of(new RuleFile("1-a", "1-a/a.drl", "", text)));
    assertEquals(
        List.of("one", "two", "three"),
        RuleCatalogue.of(folder).rules().stream().map(RuleDescription::name).toList());
  }

  @Test
  void ignoresRulesInComments() {
    RuleFile file =
        new RuleFile(
            "1-a",
            "1-a/a.drl",
            "1-a/a.drl",
            "/*\nrule \"not\"\n*/\n// rule \"nor\"\nrule \"yes\"\n");
    RuleCatalogue catalogue = RuleCatalogue.of(new RuleFolder(Path.of("rules"), List.of(file)));
    assertEquals(List.of("yes"), catalogue.rules().stream().map(RuleDescription::name).toList());
  }
}
