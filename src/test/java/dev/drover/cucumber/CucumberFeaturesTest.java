package dev.drover.cucumber;

import io.cucumber.junit.platform.engine.Constants;
import org.junit.platform.suite.api.AfterSuite;
import org.junit.platform.suite.api.BeforeSuite;
import org.junit.platform.suite.api.ConfigurationParameter;
import org.junit.platform.suite.api.IncludeEngines;
import org.junit.platform.suite.api.SelectDirectories;
import org.junit.platform.suite.api.Suite;

/**
 * Runs {@code features/} strictly with Cucumber and {@link CucumberSteps}. The suite is empty at
 * other levels than the default one, so {@code BuildSummary} checks that it ran.
 */
@Suite(failIfNoTests = false)
@IncludeEngines("cucumber")
@SelectDirectories("features")
@ConfigurationParameter(key = Constants.GLUE_PROPERTY_NAME, value = "dev.drover.cucumber")
@ConfigurationParameter(
    key = Constants.JUNIT_PLATFORM_NAMING_STRATEGY_PROPERTY_NAME,
    value = "long")
class CucumberFeaturesTest {
  @BeforeSuite
  static void beStrict() {
    System.setProperty(CucumberSteps.STRICT, "true");
  }

  @AfterSuite
  static void restoreDefault() {
    System.clearProperty(CucumberSteps.STRICT);
  }
}
