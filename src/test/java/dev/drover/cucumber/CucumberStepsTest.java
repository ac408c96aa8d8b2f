package dev.drover.cucumber;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cucumber.junit.platform.engine.Constants;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Tests that Cucumber fails a feature for the same reasons as {@code drover test}. */
class CucumberStepsTest {
  private static final String HEAD =
      """
      Feature: f
        Scenario: s
          Given the cluster
            \"""
            options: {fencing-enabled: false}
            nodes: [ash, elm, oak]
            resources: [{primitive: shop, agent: "ocf:heartbeat:Dummy"}]
            \"""
      """;

  @TempDir private Path folder;

  @Test
  void passesIfAllExpectationsAreMet() throws IOException {
    TestExecutionSummary result =
        run("When node \"ash\" loses power", "Then \"shop\" runs on \"elm\"");
    assertEquals(1, result.getTestsSucceededCount());
  }

  @Test
  void failsAtTheStepWhoseExpectationIsNotMet() throws IOException {
    assertFails(
        run(
            "When node \"ash\" loses power",
            "Then \"shop\" runs on \"ash\"",
            "And the cluster has settled"),
        "✽.\"shop\" runs on \"ash\"",
        "test.feature:10",
        "shop runs on elm");
  }

  @Test
  void failsAtAnUnknownStep() throws IOException {
    assertFails(run("When node \"ash\" looses power"), "test.feature:9", "loses power");
  }

  @Test
  void checksEventsAfterTheLastExpectation() throws IOException {
    assertFails(
        run(
            "And after every step, \"shop\" runs on \"ash\"",
            "Then the cluster has settled",
            "When node \"ash\" loses power"),
        "shop runs on elm");
  }

  @Test
  void warnsOfAnEventThatContinuesThen() throws IOException {
    PrintStream original = System.err;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
    try {
      assertEquals(
          1,
          run("Then 'shop' runs on 'ash'", "And node 'ash' goes into standby")
              .getTestsSucceededCount());
    } finally {
      System.setErr(original);
    }
    String warning = printed.toString(StandardCharsets.UTF_8);
    assertTrue(
        warning.contains("test.feature:10") && warning.contains("`Then node 'ash' is in standby`"),
        warning);
  }

  @Test
  void strictRunJudgesTheWholeScenario() throws IOException {
    System.setProperty(CucumberSteps.STRICT, "true");
    try {
      String fault = "When the stop of 'shop' fails on 'ash'";
      assertFails(run(fault, "Then nothing was done"), "test.feature:9", "[unnoticed-fault]");
      assertEquals(
          1,
          run(fault, "Then nothing was done", "When node 'ash' goes into standby")
              .getTestsSucceededCount());
    } finally {
      System.clearProperty(CucumberSteps.STRICT);
    }
  }

  @Test
  void strictRunFailsForFreeTextThatLooksLikeAStep() throws IOException {
    System.setProperty(CucumberSteps.STRICT, "true");
    try {
      assertFails(
          run("Then 'shop' runs on 'ash'", "Rule: Failover", "When node 'ash' loses power"),
          "test.feature:11");
    } finally {
      System.clearProperty(CucumberSteps.STRICT);
    }
  }

  private static void assertFails(TestExecutionSummary result, String... expectedTexts) {
    assertEquals(1, result.getTestsFailedCount());
    Throwable failure = result.getFailures().get(0).getException();
    String report = failure.getMessage() + Arrays.toString(failure.getStackTrace());
    for (String text : expectedTexts) {
      assertTrue(report.contains(text), report);
    }
  }

  private TestExecutionSummary run(String... steps) throws IOException {
    Path feature =
        Files.writeString(folder.resolve("test.feature"), HEAD + String.join("\n", steps));
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    // These features fail on purpose, and must not appear in the summary of the build.
    LauncherFactory.create(
            LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build())
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectFile(feature.toFile()))
                .filters(EngineFilter.includeEngines("cucumber"))
                .configurationParameter(
                    Constants.GLUE_PROPERTY_NAME, CucumberSteps.class.getPackageName())
                .build(),
            listener);
    return listener.getSummary();
  }
}
