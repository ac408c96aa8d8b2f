package dev.drover.daemon.simulation.reverts;

import dev.drover.daemon.simulation.SavedStory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * The test that guards a fix.
 *
 * @param name the path of a story, or {@code CLASS#METHOD} with the package
 */
public record RegressionCase(String name) {
  /** Differs from the exit code of a process that could not run the test. */
  static final int FAILED = 10;

  public static void main(String... arguments) throws IOException {
    System.exit(new RegressionCase(arguments[0]).findFailure().isPresent() ? FAILED : 0);
  }

  /** Throws an exception if the story or method does not exist. */
  void requireExists() throws IOException {
    if (isStory()) {
      SavedStory.read(Path.of(name));
    } else {
      DiscoverySelectors.selectMethod(name).getJavaMethod();
    }
  }

  /** Runs the test. A missed mark does not count, because a revert may only remove a log line. */
  Optional<? extends Throwable> findFailure() throws IOException {
    if (isStory()) {
      return SavedStory.read(Path.of(name)).run().violation();
    }
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create(
            LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build())
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectMethod(name))
                .build(),
            listener);
    Optional<Throwable> failure =
        listener.getSummary().getFailures().stream().map(each -> each.getException()).findFirst();
    if (failure.isPresent() && !(failure.get() instanceof AssertionError)) {
      throw new IllegalStateException(name + " could not run", failure.get());
    }
    return failure;
  }

  private boolean isStory() {
    return name.endsWith(".story");
  }
}
