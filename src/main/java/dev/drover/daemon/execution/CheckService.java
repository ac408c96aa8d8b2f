package dev.drover.daemon.execution;

import dev.drover.daemon.core.NodeContext;
import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.MonitorChecks;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.check.CheckHost;
import dev.drover.executor.check.CheckReading;
import dev.drover.executor.check.OtherNodes;
import dev.drover.executor.check.ResourceChecks;
import dev.drover.executor.check.RoleOperation;
import dev.drover.executor.check.RunningChecks;
import dev.drover.executor.check.StartupTimes;
import dev.drover.executor.process.TaskTimer;
import dev.drover.executor.signer.DatabaseInspector;
import dev.drover.executor.signer.DatabaseWatch;
import dev.drover.executor.signer.FullDiskReporter;
import dev.drover.executor.signer.KeyFileCheck;
import dev.drover.executor.tools.ToolRequestFolder;
import dev.drover.executor.tools.ToolRequestFolder.AgentToolResponse;
import dev.drover.model.RoleCommand;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.signer.DataDirectory;
import dev.drover.model.signer.ValidatorKey;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.task.Task;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Adds health checks and role commands to the agents of this node. Checks set attributes by the
 * same requests as agents do.
 */
final class CheckService implements ResourceAgent, MonitorChecks, CheckHost {

  private final NodeContext context;
  private final ResourceAgent agents;
  private final DatabaseInspector databases;
  private final StartRecords startRecords;
  private final TaskTimer timer;
  private final StartupTimes startupTimes = new StartupTimes();

  /** Completes during the start of the daemon. */
  final CompletableFuture<ToolRequestFolder.RequestHandler> tools = new CompletableFuture<>();

  /** The attributes that the checks of each resource set. Only the timer's thread changes them. */
  private final Map<String, Set<String>> attributes = new ConcurrentHashMap<>();

  CheckService(
      NodeContext context,
      ResourceAgent agents,
      DatabaseInspector databases,
      StartRecords startRecords,
      TaskTimer timer) {
    this.databases = databases;
    this.context = context;
    this.agents = agents;
    this.startRecords = startRecords;
    this.timer = timer;
  }

  @Override
  public RunningCall start(AgentCall call, Consumer<AgentResult> whenEnded) {
    if (call.task() == Task.STOP
        && (!attributesOf(call).isEmpty() || attributes.containsKey(call.resource()))) {
      // An earlier daemon may have set them.
      timer.schedule(Duration.ZERO, () -> replaceAttributes(call.resource(), attributesOf(call)));
      Set<String> lasting = ResourceChecks.lastingAttributesOf(call.metaAttributes());
      timer.schedule(Duration.ZERO, () -> replaceAttributes(call.resource(), lasting));
    }
    if (call.agent().standard().equals(CheckConfig.NODE_AGENT.standard())) {
      boolean isStopped = call.task() == Task.MONITOR && startRecords.find(call.resource()) == null;
      int code = isStopped ? OcfExitCode.NOT_RUNNING : OcfExitCode.OK;
      return ResourceAgent.completeWithoutRunning(
          AgentResult.completed(code, "", Duration.ZERO), whenEnded);
    }
    Optional<ValidatorKey> key = ValidatorKey.ofStart(call.metaAttributes());
    return call.task() == Task.START && key.isPresent()
        ? startFollower(call, new KeyFileCheck(key.get()), whenEnded)
        : new FullDiskReporter(this::run, databases).start(call, whenEnded);
  }

  private RunningCall startFollower(
      AgentCall start, KeyFileCheck keyFile, Consumer<AgentResult> whenEnded) {
    CallSequence calls = new CallSequence(this::run);
    calls.start(
        keyFile.callBefore(start),
        result ->
            keyFile
                .findRefusal(result)
                .ifPresentOrElse(
                    whenEnded,
                    () -> calls.start(start.followUp(Task.START, result.duration()), whenEnded)));
    return calls;
  }

  private RunningCall run(AgentCall call, Consumer<AgentResult> whenEnded) {
    return call.metaAttributes().containsKey(RoleCommand.QUERY.option())
        ? new RoleOperation(agents, timer, call.withoutChecks(), whenEnded).start()
        : agents.start(call.withoutChecks(), whenEnded);
  }

  @Override
  public Started startChecks(AgentCall monitor, Runnable onChange) {
    Optional<DatabaseWatch> database =
        DataDirectory.in(monitor.metaAttributes())
            .map(directory -> databases.of(monitor, directory))
            .map(inspection -> new DatabaseWatch(this, this::withdraw, inspection, monitor));
    CheckHost host = database.isPresent() ? database.get() : this;
    ResourceChecks checks =
        new ResourceChecks(host, startupTimes, monitor.resource(), monitor.agent(), onChange);
    checks.start(monitor.parameters(), monitor.expectsPromoted(), monitor.startDelay());
    database.ifPresent(DatabaseWatch::start);
    Set<String> names = new TreeSet<>(checks.attributes());
    database.map(DatabaseWatch::attribute).ifPresent(names::add);
    // A value from the other role would hide a stall on other nodes.
    replaceAttributes(monitor.resource(), names);
    RunningChecks running = context.statistics().checks();
    running.add(checks);
    return new Started(
        checks::applyTo,
        () -> {
          running.remove(checks);
          checks.cancel();
          database.ifPresent(DatabaseWatch::cancel);
        });
  }

  private static Set<String> attributesOf(AgentCall call) {
    return ResourceChecks.attributesOf(call.resource(), call.agent(), call.metaAttributes());
  }

  /** Removes the former attributes of a resource that no check on this node sets any more. */
  private void replaceAttributes(String resource, Set<String> names) {
    Set<String> former =
        names.isEmpty() ? attributes.remove(resource) : attributes.put(resource, names);
    for (String name : Objects.requireNonNullElse(former, Set.<String>of())) {
      if (attributes.values().stream().noneMatch(used -> used.contains(name))) {
        withdraw(name);
      }
    }
  }

  private void withdraw(String attribute) {
    request(Map.of("do", "delete", "scope", "transient", "name", attribute), response -> {});
  }

  @Override
  public RunningCall read(String resource, CheckConfig check, Consumer<CheckReading> then) {
    return CheckReading.take(agents, resource, check, onTimer(then));
  }

  @Override
  public void publish(String attribute, String value, Runnable then) {
    var fields = Map.of("do", "set", "scope", "transient", "name", attribute, "value", value);
    request(fields, response -> then.run());
  }

  @Override
  public void readOtherNodes(String attribute, Consumer<Optional<OtherNodes>> then) {
    request(
        Map.of("do", "get-all", "name", attribute),
        response -> {
          List<String> values = otherValues(response);
          if (response.exitCode() != AgentToolResponse.OK) {
            then.accept(Optional.empty());
          } else if (values.isEmpty()) {
            askWhetherShared(attribute, then);
          } else {
            then.accept(Optional.of(new OtherNodes(values, true, List.of())));
          }
        });
  }

  private List<String> otherValues(AgentToolResponse response) {
    return response.valuesByNode().entrySet().stream()
        .filter(entry -> !entry.getKey().equals(context.node()))
        .map(Map.Entry::getValue)
        .toList();
  }

  /** Without an answer, the attribute counts as shared. */
  private void askWhetherShared(String attribute, Consumer<Optional<OtherNodes>> then) {
    request(
        Map.of("do", "is-shared", "name", attribute),
        response -> {
          boolean isShared = !response.text().strip().equals(Boolean.toString(false));
          askForFormerValues(
              attribute,
              former -> then.accept(Optional.of(new OtherNodes(List.of(), isShared, former))));
        });
  }

  /** Without an answer, there are no former values. */
  private void askForFormerValues(String attribute, Consumer<List<String>> then) {
    request(
        Map.of("do", "get-former", "name", attribute),
        response ->
            then.accept(
                response.exitCode() == AgentToolResponse.OK
                    ? response.text().lines().toList()
                    : List.of()));
  }

  private void request(Map<String, String> fields, Consumer<AgentToolResponse> then) {
    var unused = tools.thenAccept(handler -> handler.handleRequest(fields, onTimer(then)));
  }

  private <T> Consumer<T> onTimer(Consumer<T> then) {
    return result -> timer.schedule(Duration.ZERO, () -> then.accept(result));
  }

  @Override
  public void log(String line) {
    context.logger().log(line);
  }

  @Override
  public TaskTimer timer() {
    return timer;
  }

  @Override
  public long currentTimeMillis() {
    return context.currentTimeMillis();
  }
}
