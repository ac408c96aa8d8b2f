package dev.drover.executor.systemd;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.drover.executor.container.ContainerSearch.CommandRunner;
import dev.drover.executor.systemd.SystemdManager.UnitProperty;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.freedesktop.dbus.DBusPath;
import org.freedesktop.dbus.types.UInt64;
import org.freedesktop.dbus.types.Variant;

/**
 * Runs commands as transient units with the user, environment and directory of a service. They
 * therefore reach the same container engine as the service, and have no more rights than it.
 *
 * <p>Only the agent's thread uses this class.
 */
final class TransientCommands implements CommandRunner {
  private static final String NAME_PREFIX = "drover-query-";
  private static final int MAX_OUTPUT_BYTES = 1024 * 1024;

  private static final List<String> USER_SETTINGS =
      List.of("User", "Group", "SupplementaryGroups", "DynamicUser", "PAMName");
  private static final List<String> ENVIRONMENT_SETTINGS =
      List.of("Environment", "EnvironmentFiles", "PassEnvironment", "UnsetEnvironment");

  private final UnitOperation operation;
  private final SystemdConnection connection;
  private final ServiceState service;

  TransientCommands(UnitOperation operation, SystemdConnection connection, ServiceState service) {
    this.operation = operation;
    this.connection = connection;
    this.service = service;
  }

  /** Checks whether a unit is one of these commands. */
  static boolean isQuery(String unit) {
    return unit.startsWith(NAME_PREFIX);
  }

  /** Returns the whole environment of the service. */
  CompletableFuture<Map<String, String>> readVariables(Duration timeout) {
    return run(List.of("--null"), timeout)
        .thenApply(text -> ServiceState.toVariables(Stream.of(text.split("\0"))));
  }

  /** Starts what a start of the service would start first, such as its engine or a mount. */
  CompletableFuture<String> startDependencies() {
    List<UnitProperty> dependencies =
        List.of(
            new UnitProperty("Wants", new Variant<>(service.earlierDependencies(), "as")),
            new UnitProperty("After", new Variant<>(service.texts("After").toList(), "as")));
    return run(List.of("true"), operation.remainingTime(), dependencies);
  }

  @Override
  public CompletableFuture<String> run(List<String> command, Duration timeout) {
    return run(command, timeout, List.of());
  }

  private CompletableFuture<String> run(
      List<String> command, Duration timeout, List<UnitProperty> dependencies) {
    if (operation.hasEnded()) {
      return CompletableFuture.failedFuture(new IOException("the operation has ended"));
    }
    Path output;
    try {
      // The output may contain the service's environment.
      output =
          Files.createTempFile(
              operation.shared.dropIns().requireFolder(),
              NAME_PREFIX,
              ".out",
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    } catch (IOException unwritable) {
      return CompletableFuture.failedFuture(unwritable);
    }
    String unit = output.getFileName().toString().replace(".out", ".service");
    List<UnitProperty> all = new ArrayList<>(properties(command, output, timeout));
    all.addAll(dependencies);
    return runJob(unit, all, timeout)
        .thenCompose(result -> readOutput(output, result))
        .whenComplete((text, failure) -> output.toFile().delete());
  }

  /** Starts the unit, and returns the result of its job. */
  private CompletableFuture<String> runJob(
      String unit, List<UnitProperty> properties, Duration timeout) {
    CompletableFuture<String> result = new CompletableFuture<>();
    PendingJobs jobs = operation.shared.jobs();
    jobs.requestSent();
    CompletableFuture<DBusPath> job = connection.startTransientUnit(unit, properties);
    job.whenComplete((path, cause) -> {
      if (cause == null) {
        jobs.await(path, result::complete);
        result.thenRun(() -> jobs.stopWaiting(path));
      } else {
        result.completeExceptionally(cause);
      }
      jobs.responseReceived();
    });
    // The signal is missed if the connection is lost.
    Future<?> timer =
        operation
            .shared
            .agentThread()
            .schedule(() -> result.complete("timeout"), timeout.toMillis(), TimeUnit.MILLISECONDS);
    return result.whenComplete((text, failure) -> timer.cancel(false));
  }

  private static CompletableFuture<String> readOutput(Path output, String result) {
    try (InputStream input = Files.newInputStream(output)) {
      if (!result.equals("done")) {
        throw new IOException(
            "a query ended with the result `%s`; hint: see `journalctl -u '%s*'`"
                .formatted(result, NAME_PREFIX));
      }
      byte[] bytes = input.readNBytes(MAX_OUTPUT_BYTES + 1);
      if (bytes.length > MAX_OUTPUT_BYTES) {
        throw new IOException("a query printed more than %d bytes".formatted(MAX_OUTPUT_BYTES));
      }
      return CompletableFuture.completedFuture(new String(bytes, UTF_8));
    } catch (IOException problem) {
      return CompletableFuture.failedFuture(problem);
    }
  }

  private List<UnitProperty> properties(List<String> command, Path output, Duration timeout) {
    // `env` finds the program in the service's own PATH.
    List<String> words =
        Stream.concat(Stream.of("/usr/bin/env"), command.stream())
            .map(word -> word.replace("$", "$$"))
            .toList();
    Object[] execStart = {words.get(0), words, false};
    Path outputForSystemd = SystemdAgent.DROP_IN_FOLDER.resolve(output.getFileName());
    List<UnitProperty> properties =
        new ArrayList<>(
            List.of(
                property("Description", "Drover's query for " + operation.unit),
                property("Type", "oneshot"),
                // The job must also run while the machine shuts down.
                property("DefaultDependencies", false),
                property("CollectMode", "inactive-or-failed"),
                property("TimeoutStartUSec", new UInt64(Math.max(1, timeout.toMillis()) * 1000)),
                property("StandardOutputFile", outputForSystemd.toString()),
                property("StandardError", "journal"),
                new UnitProperty(
                    "ExecStart", new Variant<>(List.<Object[]>of(execStart), "a(sasb)"))));
    String directory = service.workingDirectory();
    if (!directory.isEmpty()) {
      properties.add(property("WorkingDirectory", "-" + directory));
    }
    copy(ENVIRONMENT_SETTINGS, properties);
    if (!service.startsAsSuperuser()) {
      copy(USER_SETTINGS, properties);
    }
    return properties;
  }

  private void copy(List<String> names, List<UnitProperty> properties) {
    Map<String, Variant<?>> settings = service.properties();
    for (String name : names) {
      Variant<?> value = settings.get(name);
      if (value != null && !List.of("", List.of(), false).contains(value.getValue())) {
        properties.add(new UnitProperty(name, value));
      }
    }
  }

  private static UnitProperty property(String name, Object value) {
    return new UnitProperty(name, new Variant<>(value));
  }
}
