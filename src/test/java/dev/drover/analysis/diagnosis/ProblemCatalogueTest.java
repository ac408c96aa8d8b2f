package dev.drover.analysis.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.ShellCommand;
import dev.drover.format.yaml.DiagnosticCatalogue;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.Remedy;
import dev.drover.model.problem.RemedyKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the ids of problems and the wording of remedies. */
class ProblemCatalogueTest {
  @Test
  void everyIdCanBeExplained() {
    assertThat(DiagnosticCatalogue.PROBLEMS.readIds())
        .as("the ids in problems.yaml")
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(ProblemId.values()).map(ProblemId::text).toList());
  }

  @Test
  void checksWordNoRemedyTwice() throws IOException {
    Pattern literal = Pattern.compile("\\.with(?:Remedy|Command\\w*)\\([^\"\n]*\"([^\"]{20,})\"");
    List<String> wordings = new ArrayList<>();
    try (Stream<Path> files = Files.list(Path.of("rules/8-verify"))) {
      for (Path file : files.toList()) {
        literal
            .matcher(Files.readString(file))
            .results()
            .forEach(each -> wordings.add(each.group(1)));
      }
    }
    List<String> shared =
        Stream.of(RemedyKind.values())
            .map(kind -> kind.of("%s", "%s"))
            .flatMap(remedy -> Stream.of(remedy.advice(), String.join(" ", remedy.words())))
            .toList();
    assertThat(wordings)
        .as("a remedy that is needed twice belongs in RemedyKind")
        .isNotEmpty()
        .doesNotHaveDuplicates()
        .doesNotContainAnyElementsOf(shared);
  }

  @Test
  void everyCleanupFollowsARepair() {
    assertThat(Stream.of(RemedyKind.values()).map(kind -> kind.of("web", "a")))
        .filteredOn(remedy -> remedy.words().contains("cleanup"))
        .isNotEmpty()
        .allSatisfy(remedy ->
            assertThat(remedy.advice().split("clean", 2)[0])
                .as(remedy.kind().name())
                .containsPattern("fix|repair|stop|prevent"));
  }

  @Test
  void everyConfirmationIsKnownAsOne() {
    assertThat(RemedyKind.values())
        .allMatch(
            kind -> kind.confirmsPowerOff() == kind.of("a", "b").words().contains("--it-is-off"));
  }

  @Test
  void commandsAreQuotedForEachShell() {
    Remedy remedy =
        RemedyKind.ASK_WHY.of("a b").followedBy(RemedyKind.SHOW_FREE_SPACE.of("n1", "/my data"));
    assertThat(ShellCommand.of(remedy))
        .isEqualTo("drover why 'a b' && ssh n1 'df -h '\\''/my data'\\'''");
    assertThat(ShellCommand.of(Remedy.NONE)).isNull();
  }
}
