package dev.drover.verification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.model.fact.Finding;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows the commands between which the findings about bans let the operator choose. */
class BanRemediesTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "single-node, site, Started, a",
    "no-node, site, Started, a b",
    "single-node-to-promote, db-clone, Promoted, a",
    "no-node-to-promote, db-clone, Promoted, a b"
  })
  void eitherCommandRemovesTheFinding(String check, String resource, String role, String nodes)
      throws Exception {
    String prefix = "cli-ban-" + resource + "-on-";
    String text =
        SafeCluster.with(
            Stream.of(nodes.split(" ", -1))
                .map(node ->
                    "{id: %s, locate: %s, on: %s, role: %s, score: -INFINITY}"
                        .formatted(prefix + node, resource, node, role))
                .toList());
    Finding finding =
        SuggestionFollower.verify(text, List.of()).stream()
            .filter(each -> each.check().equals(check))
            .findFirst()
            .orElseThrow();
    assertThat(finding.remedy()).contains("`drover resource clear`", "`drover constraint delete`");

    SuggestionFollower follower = new SuggestionFollower(folder);
    follower.follow(finding.withCommand("drover resource clear %s", resource), text, List.of());
    follower.follow(
        finding.withCommand(
            "drover constraint delete " + prefix + nodes.replace(" ", " " + prefix)),
        text,
        List.of());
  }
}
