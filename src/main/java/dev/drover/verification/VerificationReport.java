package dev.drover.verification;

import dev.drover.format.PrintableText;
import dev.drover.format.ShellCommand;
import dev.drover.format.StatePositionFinder;
import dev.drover.format.StatePositionFinder.Position;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.model.fact.Finding;
import dev.drover.model.fact.FindingText;
import dev.drover.verification.Verification.Suppressed;
import dev.drover.verification.settings.IneffectiveSettings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes the output of {@code cluster verify}. */
public final class VerificationReport {
  private static final int FORMAT = 1;

  /** The most findings that are listed; the others are counted. */
  private static final int MAX_FINDINGS = 500;

  /** The most dangers that a rejection lists. */
  private static final int MAX_DANGERS = 20;

  private final Verification verification;

  /** The parts of the configuration that its reader found to have no effect. */
  private final List<String> mistakes;

  private final StatePositionFinder positions;

  public VerificationReport(
      Verification verification, List<String> mistakes, StatePositionFinder positions) {
    this.verification = verification;
    this.mistakes = mistakes;
    this.positions = positions;
  }

  /** Returns the text of each warning that is listed. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>(mistakes);
    listed(verification.findings()).forEach(finding -> warnings.add(headline(finding)));
    return warnings;
  }

  public String toText() {
    List<String> lines = new ArrayList<>();
    mistakes.forEach(mistake -> lines.add("warning: " + mistake));
    lines.addAll(describe(verification.findings(), positions, MAX_FINDINGS));
    if (!lines.isEmpty()) {
      lines.add("");
    }
    listed(verification.suppressed()).stream()
        .collect(
            Collectors.groupingBy(
                each -> List.of(each.finding().check(), each.reason()),
                LinkedHashMap::new,
                Collectors.mapping(each -> each.finding().subject(), Collectors.toList())))
        .forEach((key, subjects) ->
            lines.add(
                "suppressed: [%s]%s: %s"
                    .formatted(
                        key.get(0),
                        subjects.contains("") ? "" : " " + FindingText.names(subjects),
                        key.get(1))));
    verification.unchecked().forEach(line -> lines.add("not checked: " + line));
    if (!verification.findings().isEmpty()) {
      lines.add("`drover explain ID` says more about an id in brackets.");
    }
    lines.add(
        warnings().isEmpty()
            ? "The configuration is valid."
            : "The configuration is valid, with warnings.");
    return PrintableText.of(String.join("\n", lines));
  }

  /**
   * Describes the first findings, and counts the others. Advice that a check repeats, and the same
   * finding on several subjects, are described once. Findings with the same cause share one
   * warning.
   */
  public static List<String> describe(
      List<Finding> findings, StatePositionFinder positions, int limit) {
    Map<List<String>, List<Finding>> groups = new LinkedHashMap<>();
    for (Finding finding : findings) {
      // Settings without effect share their id, but not their cause.
      boolean isSummarized =
          finding.severity() == Finding.Severity.ADVICE
              && !finding.check().equals(IneffectiveSettings.WITHOUT_EFFECT);
      List<String> key = List.of(finding.check(), isSummarized ? "" : finding.text());
      groups.computeIfAbsent(key, first -> new ArrayList<>()).add(finding);
    }
    Map<Set<?>, List<List<Finding>>> byCause = new LinkedHashMap<>();
    for (List<Finding> group : groups.values()) {
      Set<?> causes = group.stream().map(VerificationReport::causeOf).collect(Collectors.toSet());
      byCause.computeIfAbsent(causes, first -> new ArrayList<>()).add(group);
    }
    List<String> texts = new ArrayList<>();
    byCause.values().stream()
        .limit(limit)
        .forEach(related -> texts.add(describe(related, positions)));
    int unlisted =
        byCause.values().stream().skip(limit).flatMap(List::stream).mapToInt(List::size).sum();
    if (unlisted > 0) {
      texts.add("warning: %d more findings are not listed".formatted(unlisted));
    }
    return texts;
  }

  /**
   * Returns a value that is equal for findings about one constraint or cluster option, or with one
   * fix.
   */
  private static Object causeOf(Finding finding) {
    boolean isClusterOption =
        finding.part() == Finding.Part.OPTION
            && finding.subjectKind() == Finding.SubjectKind.CLUSTER;
    if (isClusterOption || finding.part() == Finding.Part.CONSTRAINT) {
      return List.of(finding.part(), finding.partName());
    }
    return finding.command().isEmpty() ? finding : finding.command();
  }

  private static String describe(List<List<Finding>> related, StatePositionFinder positions) {
    List<List<Finding>> shown = listed(related);
    String text =
        shown.stream()
            .map(group -> describeGroup(group, positions))
            .collect(Collectors.joining("\n  also: ", "warning: ", ""));
    String hints =
        shown.stream()
            .map(group -> hintLine(group.get(0)))
            .distinct()
            .collect(Collectors.joining());
    return PrintableText.of(text + hints);
  }

  private static String describeGroup(List<Finding> group, StatePositionFinder positions) {
    Finding first = group.get(0);
    String text = "%s\n  [%s]".formatted(headline(first), first.check());
    text += positions.locate(first).map(position -> " at " + position).orElse("");
    text += first.severity() == Finding.Severity.WARNING ? "" : " (" + severity(first) + ")";
    List<String> others = group.stream().skip(1).map(Finding::subject).toList();
    if (!others.isEmpty()) {
      text += "\n  and %d more like it: %s".formatted(others.size(), FindingText.names(others));
    }
    return text;
  }

  /** Explains why a change with these new findings is rejected; empty if none of them blocks it. */
  public static Optional<String> rejection(List<Finding> added, StatePositionFinder positions) {
    List<String> lines = new ArrayList<>();
    for (Finding finding : listed(added)) {
      if (finding.severity() == Finding.Severity.BLOCKS_CHANGE) {
        String place = positions.locate(finding).map(position -> position + ": ").orElse("");
        lines.add(
            "%s%s [%s]%s"
                .formatted(
                    place, headline(finding), finding.check(), hintLineOfRejection(finding)));
      }
    }
    String text = String.join("\n", lines) + "\nhint: use `--force` to apply the change anyway";
    return lines.isEmpty() ? Optional.empty() : Optional.of(PrintableText.of(text));
  }

  /**
   * Describes the dangers that a change adds, each with its fix and its suppression; empty if there
   * is none.
   */
  public static Optional<String> describeDangers(
      List<Finding> dangers, StatePositionFinder positions) {
    if (dangers.isEmpty()) {
      return Optional.empty();
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        dangers.size() == 1
            ? "the change adds a danger:"
            : "the change adds %d dangers:".formatted(dangers.size()));
    for (Finding danger : dangers.subList(0, Math.min(MAX_DANGERS, dangers.size()))) {
      String place = positions.locate(danger).map(position -> position + ": ").orElse("");
      lines.add(
          "%s%s [%s]%s"
              .formatted(place, headline(danger), danger.check(), hintLineOfRejection(danger)));
      lines.add(
          "hint: if you accept this, set `%s%s` to your reason, as %s"
              .formatted(Suppression.PREFIX, danger.check(), placeOfSuppression(danger)));
    }
    return Optional.of(PrintableText.of(String.join("\n", lines)));
  }

  private static String placeOfSuppression(Finding finding) {
    return switch (finding.subjectKind()) {
      case CLUSTER -> "a cluster option";
      case NODE -> "an attribute of the node " + finding.subject();
      case RESOURCE -> "an option of " + finding.subject();
    };
  }

  private static String severity(Finding finding) {
    return finding.severity().name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static String hintLine(Finding finding) {
    return hint(finding).isEmpty() ? "" : "\nhint: " + hint(finding);
  }

  private static String hintLineOfRejection(Finding finding) {
    return SettingCorrection.describe(finding).map("\nhint: "::concat).orElse(hintLine(finding));
  }

  private static String headline(Finding finding) {
    return finding.subject().isEmpty() ? finding.text() : finding.subject() + ": " + finding.text();
  }

  private static String hint(Finding finding) {
    if (finding.command().isEmpty()) {
      return finding.remedy();
    }
    return (finding.remedy().isEmpty() ? "" : finding.remedy() + ": ")
        + "run `"
        + String.join("`, then `", commands(finding))
        + "`";
  }

  private static List<String> commands(Finding finding) {
    return finding.commands().stream()
        .map(words -> words.stream().map(ShellCommand::quote).collect(Collectors.joining(" ")))
        .toList();
  }

  private static <T> List<T> listed(List<T> all) {
    return all.subList(0, Math.min(MAX_FINDINGS, all.size()));
  }

  public String toJson() {
    return JsonObjectWriter.toDocument(
        FORMAT,
        json -> {
          json.writeNumber("findingCount", verification.findings().size());
          json.writeList(
              "findings", listed(verification.findings()), finding -> write(json, finding));
          json.writeList(
              "suppressed", listed(verification.suppressed()), each -> write(json, each));
          json.writeTextList("mistakes", mistakes);
          json.writeTextList("notChecked", verification.unchecked());
        });
  }

  private void write(JsonObjectWriter json, Suppressed suppressed) throws IOException {
    write(json, suppressed.finding());
    json.writeText("reason", suppressed.reason());
  }

  private void write(JsonObjectWriter json, Finding finding) throws IOException {
    json.writeText("id", finding.check());
    json.writeText("severity", severity(finding));
    json.writeText("kind", finding.subjectKind().name().toLowerCase(Locale.ROOT));
    writeUnlessEmpty(json, "subject", finding.subject());
    json.writeText("problem", finding.problem());
    writeUnlessEmpty(json, "consequence", finding.consequence());
    writeUnlessEmpty(json, "remedy", hint(finding));
    List<String> commands = commands(finding);
    writeUnlessEmpty(json, "command", commands.isEmpty() ? "" : commands.get(0));
    if (commands.size() > 1) {
      json.writeTextList("furtherCommands", commands.subList(1, commands.size()));
    }
    Position position = positions.locate(finding).orElse(null);
    if (position != null) {
      json.writeText("file", position.file());
      json.writeNumber("line", position.line());
      json.writeNumber("column", position.column());
    }
  }

  private static void writeUnlessEmpty(JsonObjectWriter json, String name, String value)
      throws IOException {
    json.writeText(name, value.isEmpty() ? null : value);
  }
}
