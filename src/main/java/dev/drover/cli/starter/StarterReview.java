package dev.drover.cli.starter;

import dev.drover.format.InputException.InputProblem;
import dev.drover.model.config.Configuration;
import dev.drover.model.fact.Finding;
import dev.drover.model.status.ClusterState;
import dev.drover.verification.Verification;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges the findings of {@code cluster verify} for a starter before it is written. */
final class StarterReview {
  /** The findings that only other hardware can remove, with the way to remove them. */
  private static final Map<String, String> HARDWARE_REMEDIES =
      Map.of(
          "fencing-shares-power",
              "give each machine two power supplies, or add a switched outlet with `--fence`",
          "fencing-needs-host", "add `--watchdog`, which needs a witness or a third node",
          "failed-stop-blocks", "if you have fencing devices, add them with `--ipmi` or `--fence`");

  /** The findings for which the template of the placement has other constraints. */
  private static final Set<String> AVOIDABLE = Set.of("groups-share-node", "voter-is-probed");

  private final Set<String> avoidableFindings = new TreeSet<>();
  private final Map<String, List<Finding>> hardwareFindings = new TreeMap<>();
  private final List<String> mistakes = new ArrayList<>();
  private final Set<String> uncheckedAgents = new TreeSet<>();
  private final Configuration configuration;
  private final Verification verification;

  private StarterReview(String text, StarterVerifier verifier, Consumer<InputProblem> onWarning) {
    ClusterState state = StarterVerifier.read(text, onWarning);
    configuration = state.configuration();
    verification = verifier.verify(state);
  }

  /** Reviews a new file, which can suppress what its hardware causes. */
  static StarterReview ofNewFile(
      String text, List<StarterDevice> devices, StarterVerifier verifier) {
    List<InputProblem> ignoredKeys = new ArrayList<>();
    StarterReview review = new StarterReview(text, verifier, ignoredKeys::add);
    ignoredKeys.forEach(problem -> review.mistakes.add(problem.toString()));
    for (StarterDevice device : devices) {
      review.mistakes.addAll(device.findMissingParameters());
      if (!verifier.isInstalled(device.agentId())) {
        review.uncheckedAgents.add(device.agent());
      }
    }
    for (Finding finding : review.verification.findings()) {
      if (HARDWARE_REMEDIES.containsKey(finding.check())) {
        review
            .hardwareFindings
            .computeIfAbsent(finding.check(), first -> new ArrayList<>())
            .add(finding);
      } else {
        review.addMistake(finding);
      }
    }
    return review;
  }

  /** Reviews a file with a further service, which is blamed only for the new findings. */
  static StarterReview ofAddition(String text, Verification before, StarterVerifier verifier) {
    StarterReview review = new StarterReview(text, verifier, ofEarlierServices -> {});
    review.verification.findingsSince(before).forEach(review::addMistake);
    return review;
  }

  /** Returns the findings of a verification, including the suppressed ones. */
  static Stream<Finding> allFindings(Verification verification) {
    return Stream.concat(
        verification.findings().stream(),
        verification.suppressed().stream().map(Verification.Suppressed::finding));
  }

  private void addMistake(Finding finding) {
    if (AVOIDABLE.contains(finding.check())) {
      avoidableFindings.add(finding.check());
    }
    mistakes.add(
        describe(List.of(finding))
            + (finding.remedy().isEmpty() ? "" : "\nhint: " + finding.remedy()));
  }

  Configuration configuration() {
    return configuration;
  }

  /** Returns the ids of the findings that other constraints of the starter remove. */
  Set<String> avoidableFindings() {
    return avoidableFindings;
  }

  /** Returns the ids of the findings that the starter must suppress. */
  Set<String> suppressions() {
    return hardwareFindings.keySet();
  }

  /** Whether a node can be fenced only by a device that fails with its machine. */
  boolean hasDependentDevices() {
    return allFindings(verification)
        .map(Finding::check)
        .anyMatch(Set.of("fencing-shares-power", "fencing-needs-host")::contains);
  }

  /** Returns a warning for each suppression. */
  List<String> describeSuppressions() {
    return hardwareFindings.entrySet().stream()
        .map(each ->
            "%s%nhint: the cluster file suppresses this finding, because your hardware causes it; %s"
                .formatted(describe(each.getValue()), HARDWARE_REMEDIES.get(each.getKey())))
        .toList();
  }

  /** Returns a warning for each fence agent whose metadata this machine lacks. */
  List<String> describeUncheckedAgents() {
    return uncheckedAgents.stream()
        .map(agent ->
            "the parameters of %s were not checked, because it is not installed here%nhint: run `drover cluster verify` with the file on a node"
                .formatted(agent))
        .toList();
  }

  /** Describes all other findings, which are caused by the values of options. */
  List<String> mistakes() {
    return mistakes;
  }

  /** Describes findings that differ only in their subjects. */
  private static String describe(List<Finding> findings) {
    Finding first = findings.get(0);
    String subjects = findings.stream().map(Finding::subject).collect(Collectors.joining(", "));
    return "%s%s [%s]"
        .formatted(subjects.isEmpty() ? "" : subjects + ": ", first.text(), first.check());
  }
}
