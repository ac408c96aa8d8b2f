package dev.drover.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that every reference to the manual leads somewhere, and that every page can be found. */
class ManualLinksTest {
  private static final Path INDEX = Path.of("docs/README.md");
  private static final Pattern PAGE_NAME = Pattern.compile("docs/[\\w/-]+\\.md");

  /** The last release prints these links, or installs files that contain them. */
  private static final List<String> RELEASED_LINKS =
      List.of(
          "automation.md",
          "concepts.md",
          "disaster-recovery.md",
          "drbd.md",
          "ethereum.md",
          "fencing.md",
          "guarantees.md",
          "health-checks.md",
          "maintenance.md",
          "monitoring.md",
          "pacemaker.md",
          "policy-tests.md",
          "postgresql.md",
          "proxy.md",
          "reference/behaviour.md",
          "reference/files.md",
          "reference/json.md",
          "reference/problems.md",
          "reference/rule-language.md#former-names",
          "reference/rule-language.md#tasks",
          "reference/test-steps.md",
          "security.md",
          "services.md",
          "simulate.md",
          "troubleshooting.md",
          "two-members.md",
          "upgrade.md",
          "validator.md",
          "worker-nodes.md",
          "writing-rules.md",
          "writing-rules.md#how-decisions-are-made");

  @Test
  void linksOfReleasedProgramsStillWork() {
    ManualPage index = ManualPage.read(INDEX);
    assertEquals(
        List.of(), RELEASED_LINKS.stream().filter(link -> !hasTarget(index, link)).toList());
  }

  @Test
  void everyLinkHasItsFileAndAnchor() throws IOException {
    List<ManualPage> pages = new ArrayList<>(ManualPage.readAll());
    Stream.of(
            "README.md",
            "CHANGELOG.md",
            "CONTRIBUTING.md",
            "SECURITY.md",
            "rules/README.md",
            "src/test/lab/README.md",
            "src/test/pacemaker-differences.md")
        .forEach(name -> pages.add(ManualPage.read(Path.of(name))));
    assertEquals(List.of(), pages.stream().flatMap(ManualLinksTest::brokenLinks).toList());
  }

  @Test
  void missingFilesAndAnchorsAreReported() {
    ManualPage page =
        new ManualPage(
            Path.of("src/new.md"),
            """
            # `site.yaml`, in short

            [a](#siteyaml-in-short) [b](#comment) [c](../README.md#drover) [d](../README.md#none)
            [e](none.md) [f](https://example.com/none.md)

            ```
            # comment [g](none.md)
            ```
            """);
    assertEquals(
        List.of("src/new.md: #comment", "src/new.md: ../README.md#none", "src/new.md: none.md"),
        brokenLinks(page).toList());
  }

  @Test
  void everyPageIsInTheIndex() throws IOException {
    List<Path> unlisted =
        new ArrayList<>(ManualPage.readAll().stream().map(ManualPage::path).toList());
    // These are the index itself, and the descriptions beside examples.
    unlisted.removeIf(page -> page.endsWith("README.md"));
    ManualPage index = ManualPage.read(INDEX);
    index.localLinks().forEach(link -> unlisted.remove(index.resolve(link)));
    assertEquals(List.of(), unlisted);
  }

  @Test
  void pagesNamedInCommentsAndMessagesExist() throws IOException {
    List<String> missing = new ArrayList<>();
    for (String root : List.of("src", "rules", "scenarios", "features", "packaging")) {
      for (Path file : filesBelow(root)) {
        // any bytes are valid in this encoding, so binary files need no exception
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        PAGE_NAME
            .matcher(text)
            .results()
            .map(MatchResult::group)
            .filter(name -> !Files.exists(Path.of(name)))
            .forEach(name -> missing.add(file + ": " + name));
      }
    }
    assertEquals(List.of(), missing);
  }

  private static List<Path> filesBelow(String root) throws IOException {
    try (Stream<Path> files = Files.walk(Path.of(root))) {
      return files.filter(Files::isRegularFile).toList();
    }
  }

  private static Stream<String> brokenLinks(ManualPage page) {
    return page.localLinks().stream()
        .filter(link -> !hasTarget(page, link))
        .map(link -> page + ": " + link);
  }

  private static boolean hasTarget(ManualPage page, String link) {
    int hash = link.indexOf('#');
    if (hash == 0) {
      return page.anchors().contains(link.substring(1));
    }
    Path file = page.resolve(link);
    return Files.exists(file)
        && (hash < 0 || ManualPage.read(file).anchors().contains(link.substring(hash + 1)));
  }
}
