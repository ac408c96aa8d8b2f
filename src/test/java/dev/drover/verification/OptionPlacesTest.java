package dev.drover.verification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.drover.format.InputException;
import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.OptionUse;
import dev.drover.format.OptionUse.Target;
import dev.drover.model.config.ClientEndpoint;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.model.config.SignerOptions;
import dev.drover.model.fact.Finding;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.signer.ValidatorKey;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Sets each option in each place. Either the catalogue says that it applies there, or it is
 * reported.
 */
class OptionPlacesTest {
  private static final String UNIT = "agent: 'systemd:a'";
  private static final String OCF = "agent: 'ocf:test:a'";
  private static final String DEVICE = "agent: 'stonith:fence_a'";
  private static final String COMPOSE = "agent: 'compose:a'";
  private static final String OPTIONS = "options: {@}";
  private static final String PARAMETERS = "parameters: {@}";
  private static final String MARGIN = "x-drover-handover-margin: 5s";
  private static final String BLOCK_CHECK =
      "checks: {block: {http: 'http://127.0.0.1:9000/api/v3', block-time: icon}}";
  private static final String ADDRESS = "hx" + "a".repeat(40);
  private static final Map<String, String> EXAMPLES =
      Map.of(
          ClientEndpoint.OPTION,
          "192.0.2.10:80",
          ValidatorKey.ADDRESS,
          ADDRESS,
          ValidatorKey.FOLLOWER_FILE,
          "/key.json",
          SignerOptions.WATERMARK_PROGRAM,
          "/bin/mark",
          SignerOptions.DATA_DIRECTORY,
          "/data");
  private static final String OF_UNIT = "SERVICE UNIT UNIT_OR_SCRIPT";
  private static final String OF_OCF = "SERVICE OCF_AGENT";

  /**
   * A part of a cluster file, with {@code @} in place of the option.
   *
   * @param scopes the names of the scopes to which the place belongs
   * @param targets likewise for the targets
   * @param hasFreeNames whether a single word, such as {@code timeout}, is the agent's or the
   *     user's
   */
  private record Location(String text, String scopes, String targets, boolean hasFreeNames) {
    boolean isIn(OptionScope scope) {
      return List.of(scopes.split(" ")).contains(scope.name());
    }

    boolean isIn(Target target) {
      return target == Target.EVERYWHERE || List.of(targets.split(" ")).contains(target.name());
    }
  }

  private static final List<Location> PLACES =
      List.of(
          place(OPTIONS, "CLUSTER", ""),
          place("defaults: {resource: {@}}\n" + primitive(UNIT), "RESOURCE", OF_UNIT),
          place("defaults: {resource: {@}}\n" + primitive(OCF), "RESOURCE", OF_OCF),
          place(
              "defaults: {operation: {@}}\n" + primitive(OCF), "OPERATION", "RECURRING_OPERATION"),
          place(primitive(UNIT, OPTIONS), "RESOURCE", OF_UNIT + " SINGLE_PRIMITIVE"),
          place(primitive(OCF, OPTIONS), "RESOURCE", OF_OCF + " SINGLE_PRIMITIVE"),
          place(
              primitive("agent: 'lsb:a'", OPTIONS),
              "RESOURCE",
              "SERVICE UNIT_OR_SCRIPT SINGLE_PRIMITIVE"),
          place(primitive(COMPOSE, OPTIONS), "RESOURCE", "SERVICE SINGLE_PRIMITIVE"),
          place(primitive(DEVICE, OPTIONS), "RESOURCE", "FENCE_DEVICE SINGLE_PRIMITIVE"),
          place(
              primitive(OCF, "options: {remote-node: guest, @}"),
              "RESOURCE",
              OF_OCF + " GUEST_MACHINE"),
          place(
              primitive(OCF, BLOCK_CHECK, "options: {" + MARGIN + ", @}"),
              "RESOURCE",
              OF_OCF + " SIGNER SINGLE_PRIMITIVE"),
          place(
              "templates: [{template: t, " + UNIT + ", options: {@}}]\n" + primitive("template: t"),
              "RESOURCE",
              OF_UNIT + " SINGLE_PRIMITIVE"),
          place(
              resource("group: g, options: {@}, members: [{primitive: p, " + UNIT + "}]"),
              "RESOURCE GROUP",
              OF_UNIT),
          place(
              resource("clone: c, options: {@}, of: {primitive: p, " + UNIT + "}"),
              "RESOURCE CLONE",
              OF_UNIT + " CLONE CLONED_RESOURCE"),
          place(
              resource("clone: c, options: {promotable: true, @}, of: {primitive: p, " + OCF + "}"),
              "RESOURCE CLONE",
              OF_OCF + " CLONE CLONED_RESOURCE PROMOTABLE_CLONE"),
          place(
              resource("clone: c, of: {primitive: p, options: {@}, " + OCF + "}"),
              "RESOURCE",
              OF_OCF),
          place(
              resource("bundle: box, container: {image: i}, options: {@}"),
              "RESOURCE CLONE",
              OF_OCF),
          place(
              primitive(OCF, "operations: {monitor: {interval: 5s, options: {@}}}"),
              "OPERATION",
              "RECURRING_OPERATION"),
          place(primitive(OCF, "operations: {start: {@}}"), "OPERATION", ""),
          place(primitive(UNIT, PARAMETERS), "", ""),
          place(primitive(COMPOSE, PARAMETERS), "", ""),
          place(primitive("agent: 'ocf:pacemaker:remote'", PARAMETERS), "", ""),
          place(
              resource("group: g, parameters: {@}, members: [{primitive: p, " + UNIT + "}]"),
              "",
              ""),
          place("alerts: [{alert: m, path: /m, options: {@}}]", "ALERT", ""),
          freePlace("alerts: [{alert: m, path: /m, parameters: {@}}]", "", ""),
          freePlace(primitive(OCF, PARAMETERS), "", ""),
          freePlace(primitive(DEVICE, PARAMETERS), "FENCE_DEVICE", ""),
          freePlace(primitive(OCF, "operations: {start: {parameters: {@}}}"), "", ""),
          freePlace(primitive(OCF, "utilization: {@}"), "", ""),
          freePlace("nodes: {a: {attributes: {@}}}", "NODE", ""),
          freePlace("nodes: {a: {}, r: {kind: remote, attributes: {@}}}", "NODE", "REMOTE_NODE"),
          freePlace("nodes: {a: {utilization: {@}}}", "", ""));

  private static Location place(String text, String scopes, String targets) {
    return new Location(text, scopes, targets, false);
  }

  private static Location freePlace(String text, String scopes, String targets) {
    return new Location(text, scopes, targets, true);
  }

  private static String primitive(String... keys) {
    return resource("primitive: p, " + String.join(", ", keys));
  }

  private static String resource(String keys) {
    return "resources: [{" + keys + "}]";
  }

  @TestFactory
  Stream<DynamicTest> eachOptionAppliesOrIsReported() {
    return OptionCatalogue.load().all().stream()
        .map(option ->
            dynamicTest(option.scope().label() + " " + option.name(), () -> check(option)));
  }

  private static void check(OptionDefinition option) {
    int placesWithEffect = 0;
    for (Location place : PLACES) {
      boolean isInScope = place.isIn(option.scope());
      if (place.text().contains(option.name() + ": ")
          || (!isInScope && hasOtherMeaning(option, place))) {
        continue;
      }
      String text = fileWith(option, place);
      List<Finding> findings;
      try {
        findings = IneffectiveSettingsTest.find(text);
      } catch (InputException rejected) {
        // Within its scope, only this mark is rejected, so that nothing inherits it.
        assertThat(!isInScope || option.name().equals(SafeToRunTwice.OPTION))
            .as("%s%n%s", text, rejected)
            .isTrue();
        continue;
      }
      boolean ordersDevices = option.name().equals("priority") && place.isIn(Target.FENCE_DEVICE);
      if (isInScope && place.isIn(option.use().target()) && !ordersDevices) {
        // A margin makes a unit a signer, whose missing guard is a finding about the whole
        // resource.
        boolean isMargin = option.name().equals(SignerConfig.MARGIN);
        assertThat(findings)
            .as(text)
            .allMatch(finding -> isMargin && finding.problem().contains("has no guard"));
        placesWithEffect++;
      } else {
        assertReported(option, findings, text);
      }
    }
    assertThat(placesWithEffect == 0)
        .isEqualTo(Set.of(Target.NOWHERE, Target.SIMULATED_CIB).contains(option.use().target()));
  }

  private static void assertReported(OptionDefinition option, List<Finding> findings, String text) {
    assertThat(findings).as(text).hasSize(1);
    Finding finding = findings.get(0);
    assertThat(finding.check())
        .as(text)
        .isEqualTo(option.use().protects() ? "protection-absent" : "setting-without-effect");
    assertThat(finding.problem()).as(text).contains(option.name());
    assertThat(finding.remedy()).as(text).isNotEmpty();
  }

  private static boolean hasOtherMeaning(OptionDefinition option, Location place) {
    return (place.hasFreeNames() && option.name().matches("[a-z]+"))
        || OptionCatalogue.load().all().stream()
            .anyMatch(other -> other.name().equals(option.name()) && place.isIn(other.scope()));
  }

  /** Returns a file that also sets the other options which the option needs. */
  private static String fileWith(OptionDefinition option, Location place) {
    String text = place.text();
    if (option.name().equals(ValidatorKey.FOLLOWER_FILE)) {
      text = text.replace(MARGIN, MARGIN + ", " + ValidatorKey.ADDRESS + ": " + ADDRESS);
    }
    OptionUse.Prerequisite needed = option.use().prerequisite();
    if (needed != null) {
      String setting = needed.option() + ": " + needed.values().stream().findFirst().orElse("1");
      text =
          text.equals(OPTIONS)
              ? text.replace("@", setting + ", @")
              : text + "\n" + OPTIONS.replace("@", setting);
    }
    return text.replace("@", "%s: '%s'".formatted(option.name(), exampleValue(option)));
  }

  private static String exampleValue(OptionDefinition option) {
    return switch (option.type()) {
      case BOOLEAN -> "true";
      case CHOICE -> option.values().get(0);
      case PERCENTAGE -> "50%";
      case INSTANT -> "2026-01-01T00:00:00Z";
      default -> EXAMPLES.getOrDefault(option.name(), "2");
    };
  }
}
