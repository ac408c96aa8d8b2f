package dev.drover.controller.pair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests the table of a pair's states. */
class PairTransitionsTest {
  @Test
  void diagramShowsEveryChangeOfState() throws IOException {
    String page = Files.readString(Path.of("docs/contributing/architecture.md"));
    List<String> drawn =
        Pattern.compile("\\w+ --> \\w+")
            .matcher(page.substring(page.indexOf("## States of a pair")))
            .results()
            .map(MatchResult::group)
            .toList();
    List<String> permitted = new ArrayList<>();
    PairTransitions.SUCCESSORS.forEach((from, successors) ->
        successors.stream()
            .filter(to -> to != from)
            .forEach(to -> permitted.add(from.getSimpleName() + " --> " + to.getSimpleName())));

    assertThat(drawn).hasSameElementsAs(permitted);
    assertThat(PairTransitions.SUCCESSORS).hasSameSizeAs(PairState.class.getPermittedSubclasses());
  }

  @Test
  void supersededMemberCannotReturnToItsOwnLog() {
    assertThatThrownBy(() ->
            PairTransitions.requirePermitted(new PairState.Superseded(), new PairState.Together()))
        .hasMessageContaining("cannot change from Superseded");
  }
}
