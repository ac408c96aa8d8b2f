package dev.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the help and the reference lead with the daily commands, and end with the editors. */
class EditorsInHelpTest {
  private static final String HEADING = "Editors in the style of pcs";
  private static final Pattern LISTED_COMMAND = Pattern.compile("(?m)^  ([a-z][a-z-]*)  ");

  @ParameterizedTest
  @CsvSource({
    "drover, status, alert constraint property tag",
    "drover resource, list, clone create defaults delete group master meta op promotable unclone ungroup update utilization",
    "drover stonith, config, create delete level update",
    "drover cluster, verify, cib cib-push",
    "drover node, standby, attribute utilization"
  })
  void editorsComeLast(String parent, String first, String editorNames) throws IOException {
    List<String> editors = List.of(editorNames.split(" "));

    String[] help = help(parent).split("\n" + HEADING + ":\n", -1);
    String[] page = reference().split("\n## " + HEADING + "\n", -1);

    assertThat(help).hasSize(2);
    assertThat(listed(help[0])).startsWith(first).doesNotContainAnyElementsOf(editors);
    assertThat(listed(help[1])).isEqualTo(editors);
    assertThat(help[1]).contains("`drover config apply` replaces the whole configuration");
    assertThat(page).hasSize(2);
    for (String name : listed(help[0])) {
      assertThat(page[0]).contains("# " + parent + " " + name + "\n");
    }
    for (String name : editors) {
      String command = parent + " " + name;
      assertThat(page[0]).doesNotContain("# " + command + "\n");
      assertThat(page[1]).contains("# " + command + "\n");
    }
  }

  @Test
  void subcommandsOfAnEditorStayWithIt() throws IOException {
    assertThat(help("drover constraint")).contains("Commands:").doesNotContain(HEADING);
    assertThat(reference()).containsSubsequence("## " + HEADING, "# drover resource op add\n");
  }

  @Test
  void commandWithTheNameOfAnotherKeepsItsOwnList() {
    assertThat(listed(help("drover cluster node"))).contains("add", "replace");
  }

  private static List<String> listed(String help) {
    return LISTED_COMMAND.matcher(help).results().map(match -> match.group(1)).toList();
  }

  private static String reference() throws IOException {
    return Files.readString(Path.of("docs/reference/commands.md"));
  }

  private static String help(String command) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    String[] words = (command + " --help").substring("drover ".length()).split(" ");
    assertThat(Drover.run(out, out, words)).isZero();
    return text.toString();
  }
}
