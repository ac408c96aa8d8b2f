package dev.drover.executor;

import dev.drover.executor.ReloadSupportCache.ReloadSupport;
import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.tools.AgentTools;
import dev.drover.executor.tools.SystemProgramLinks;
import dev.drover.model.AgentId;
import dev.drover.model.config.Secrets;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs OCF 1.1 resource agents, which are executable files {@code ROOT/resource.d/PROVIDER/TYPE}.
 *
 * <p>The agent receives the task as an argument and everything else in its environment. Its exit
 * code is passed on, with the reason that it writes to standard error after {@code
 * ocf-exit-reason:}. A missing file gives exit code 5 with status 7 (not installed). A file that is
 * not executable gives exit code 4 with status 4 (error). A timeout gives exit code 1 with status
 * 2.
 *
 * <p>The agent's metadata say which parameters it can reload. They are requested while an operation
 * runs, and are added to its result if the resource then runs with the given parameters. They also
 * decide whether a reload calls {@code reload-agent} or {@code reload}.
 */
public final class OcfAgent implements ResourceAgent {
  /** The thoroughness of a monitor, the only parameter that is passed without a prefix. */
  private static final String CHECK_LEVEL = "OCF_CHECK_LEVEL";

  private static final String PARAMETER_PREFIX = "OCF_RESKEY_";
  private static final String META_PREFIX = PARAMETER_PREFIX + "CRM_meta_";

  /**
   * The version of Pacemaker 2.1.8. Common agents derive from it how to call the cluster's tools,
   * and Drover's replacements understand the calls of this version.
   */
  private static final String PACEMAKER_FEATURE_SET = "3.19.0";

  private static final Set<TaskName> RELOAD_TASKS = Set.of(Task.RELOAD_AGENT, Task.RELOAD);

  /** After these tasks, the resource runs with the parameters of the call. */
  private static final Set<TaskName> TASKS_WITH_PARAMETERS =
      Set.of(Task.START, Task.MONITOR, Task.PROMOTE, Task.DEMOTE, Task.MIGRATE_FROM);

  private final Path ocfRoot;
  private final @Nullable Path toolFolder;
  private final @Nullable PacemakerToolCheck toolCheck;
  private final @Nullable SystemProgramLinks systemProgramLinks;
  private final AgentScriptRunner scriptRunner;
  private final @Nullable ReloadSupportCache reloadSupportCache;

  /**
   * Creates an agent for the files below a directory.
   *
   * @param ocfRoot an absolute path; {@code /usr/lib/ocf} on most machines
   * @param toolCheck rejects agents that need missing Pacemaker tools; null if there is no cluster
   *     that tools could ask
   * @param reloadSupportCache finds out how agents reload; null if this is not needed
   */
  public OcfAgent(
      Path ocfRoot,
      @Nullable PacemakerToolCheck toolCheck,
      ProgramRunner programRunner,
      @Nullable ReloadSupportCache reloadSupportCache) {
    this.ocfRoot = ocfRoot;
    this.toolCheck = toolCheck;
    this.toolFolder = toolCheck == null ? null : toolCheck.toolFolder();
    this.systemProgramLinks = toolFolder == null ? null : new SystemProgramLinks(toolFolder);
    this.scriptRunner = new AgentScriptRunner(programRunner);
    this.reloadSupportCache = reloadSupportCache;
  }

  @Override
  public RunningCall start(AgentCall call, Consumer<AgentResult> whenEnded) {
    Path file = fileOf(call.agent());
    if (file == null) {
      return ResourceAgent.completeWithoutRunning(
          AgentResult.notInstalled(
              "`%s` is not a valid agent name: expected `ocf:PROVIDER:TYPE`"
                  .formatted(call.agent())),
          whenEnded);
    }
    if (systemProgramLinks != null && call.interval().isZero()) {
      systemProgramLinks.provideFor(file);
    }
    if (toolCheck != null && call.task() == Task.START) {
      Optional<String> startProblem = toolCheck.findStartProblem(call, file);
      if (startProblem.isPresent()) {
        return ResourceAgent.completeWithoutRunning(
            AgentResult.notInstalled(startProblem.get()), whenEnded);
      }
    }
    boolean isReload = RELOAD_TASKS.contains(call.task());
    boolean needsReloadSupport = isReload || TASKS_WITH_PARAMETERS.contains(call.task());
    if (reloadSupportCache == null || !call.interval().isZero() || !needsReloadSupport) {
      return run(file, call, whenEnded);
    }
    CompletableFuture<Optional<ReloadSupport>> reloadSupport =
        reloadSupportCache.reloadSupport(
            call.agent(), file, metadataEnvironment(ocfRoot, toolFolder, call.agent()));
    return isReload
        ? startReload(file, call, reloadSupport, whenEnded)
        : runAndAddReloadSupport(file, call, reloadSupport, whenEnded);
  }

  private @Nullable Path fileOf(AgentId agent) {
    String provider = agent.provider();
    return provider == null
        ? null
        : AgentScriptRunner.resolveSafely(ocfRoot.resolve("resource.d"), provider, agent.type());
  }

  /** Returns the timeout that the agent's metadata advise for a call; empty if there is none. */
  public CompletableFuture<Optional<Duration>> findAdvisedTimeout(AgentCall call) {
    Path file = fileOf(call.agent());
    ReloadSupportCache metadata = reloadSupportCache;
    if (file == null || metadata == null) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    return metadata
        .reloadSupport(call.agent(), file, metadataEnvironment(ocfRoot, toolFolder, call.agent()))
        .thenApply(answered -> metadata.advisedTimeout(file, call.task().text()));
  }

  private RunningCall run(Path file, AgentCall configured, Consumer<AgentResult> whenEnded) {
    SecretFiles secrets = SecretFiles.read(configured.parameters());
    String problem = secrets.problem();
    // Most agents stop without their password, and a failed stop would get the node fenced.
    if (problem != null && configured.task() != Task.STOP && Files.isRegularFile(file)) {
      // After "not installed", a probed service would count as stopped.
      return ResourceAgent.completeWithoutRunning(
          AgentResult.missingSecret(configured, problem), whenEnded);
    }
    AgentCall call = configured.withParameters(secrets.parameters());
    return scriptRunner.run(
        file,
        call.task().text(),
        call,
        environmentFor(ocfRoot, toolFolder, call),
        programResult -> AgentResult.fromProgramResult(call, programResult),
        result -> maskPrivateParameters(file, call, result, whenEnded));
  }

  /** Waits for the metadata only if the agent has printed the value of any parameter. */
  private void maskPrivateParameters(
      Path file, AgentCall call, AgentResult result, Consumer<AgentResult> whenEnded) {
    ReloadSupportCache metadata = reloadSupportCache;
    String errors = result.errorOutput();
    if (metadata == null
        || errors.isEmpty()
        || Secrets.ofValues(call.parameters().values()).maskKnown(errors).equals(errors)) {
      whenEnded.accept(result);
      return;
    }
    var unused =
        metadata
            .reloadSupport(
                call.agent(), file, metadataEnvironment(ocfRoot, toolFolder, call.agent()))
            .thenApply(answered ->
                metadata.privateParameters(file).stream()
                    .map(name -> call.parameters().getOrDefault(name, ""))
                    .toList())
            .thenApply(values -> result.masking(Secrets.ofValues(values)))
            .thenAccept(whenEnded);
  }

  /**
   * Runs an agent and adds its reload support to the result. Cancelling also ends the wait for the
   * metadata.
   */
  private RunningCall runAndAddReloadSupport(
      Path file,
      AgentCall call,
      CompletableFuture<Optional<ReloadSupport>> reloadSupport,
      Consumer<AgentResult> whenEnded) {
    RunningCall running =
        run(file, call, result -> addReloadSupport(result, reloadSupport, whenEnded));
    return () -> {
      reloadSupport.complete(Optional.empty());
      running.cancel();
    };
  }

  private static void addReloadSupport(
      AgentResult result,
      CompletableFuture<Optional<ReloadSupport>> reloadSupport,
      Consumer<AgentResult> whenEnded) {
    if (!AgentResult.isRunning(result.operationResult())) {
      whenEnded.accept(result);
      return;
    }
    var unused =
        reloadSupport
            .thenApply(reload -> reload.map(ReloadSupport::nonReloadableParameters))
            .thenApply(fixed -> fixed.map(result::withNonReloadable).orElse(result))
            .thenAccept(whenEnded);
  }

  /** Calls {@code reload-agent} if the reload support of the agent is unknown. */
  private RunningCall startReload(
      Path file,
      AgentCall call,
      CompletableFuture<Optional<ReloadSupport>> reloadSupport,
      Consumer<AgentResult> whenEnded) {
    CompletableFuture<RunningCall> reloadCall =
        reloadSupport.thenApply(support -> {
          TaskName task =
              support.map(ReloadSupport::task).map(TaskName::of).orElse(Task.RELOAD_AGENT);
          return runAndAddReloadSupport(
              file, call.withTask(task), CompletableFuture.completedFuture(support), whenEnded);
        });
    return () -> {
      if (reloadSupport.completeExceptionally(new CancellationException())) {
        whenEnded.accept(AgentResult.cancelled(call, Duration.ZERO));
      } else {
        var unused = reloadCall.thenAccept(RunningCall::cancel);
      }
    };
  }

  /** Builds the environment for a metadata request, which concerns no resource. */
  static Map<String, String> metadataEnvironment(
      Path ocfRoot, @Nullable Path toolFolder, AgentId agent) {
    AgentCall call =
        new AgentCall(
            agent,
            agent.type(),
            Task.META_DATA,
            Duration.ZERO,
            ReloadSupportCache.TIMEOUT,
            Map.of(),
            Map.of());
    Map<String, String> variables = environmentFor(ocfRoot, toolFolder, call);
    variables.remove(ResourceProcessTag.VARIABLE);
    return variables;
  }

  /**
   * Builds the variables of OCF 1.1, those that common agents need besides, and the one that marks
   * the resource's processes. There is no {@code HA_LOGFACILITY}, so that agents write their log to
   * standard error.
   *
   * @param toolFolder the first directory of the search path for programs; null if there is none
   */
  static Map<String, String> environmentFor(
      Path ocfRoot, @Nullable Path toolFolder, AgentCall call) {
    Map<String, String> variables = new TreeMap<>();
    variables.put(PARAMETER_PREFIX + "crm_feature_set", PACEMAKER_FEATURE_SET);
    call.parameters()
        .forEach((name, value) ->
            variables.put(name.equals(CHECK_LEVEL) ? name : PARAMETER_PREFIX + name, value));
    call.metaAttributes()
        .forEach((name, value) -> variables.put(META_PREFIX + name.replace('-', '_'), value));
    variables.put(META_PREFIX + "name", call.task().text());
    variables.put(META_PREFIX + "interval", Long.toString(call.interval().toMillis()));
    variables.put(META_PREFIX + "timeout", Long.toString(call.timeout().toMillis()));
    variables.put("PATH", toolFolder == null ? Program.PATH : toolFolder + ":" + Program.PATH);
    if (toolFolder != null) {
      // Common agents look here for the cluster's tools, and for programs of the system.
      variables.put("HA_SBIN_DIR", SystemProgramLinks.folderBeside(toolFolder).toString());
    }
    variables.put("OCF_ROOT", ocfRoot.toString());
    variables.put("OCF_RA_VERSION_MAJOR", "1");
    variables.put("OCF_RA_VERSION_MINOR", "1");
    variables.put("OCF_EXIT_REASON_PREFIX", AgentResult.REASON_PREFIX);
    variables.put("OCF_RESOURCE_INSTANCE", call.resource());
    variables.put("OCF_RESOURCE_TYPE", call.agent().type());
    String provider = call.agent().provider();
    if (provider != null) {
      variables.put("OCF_RESOURCE_PROVIDER", provider);
    }
    if (call.task() != Task.VALIDATE_ALL) {
      // An examination runs beside the monitor, and must not be taken for the service.
      variables.put(ResourceProcessTag.VARIABLE, ResourceProcessTag.valueFor(call));
    }
    // Some agents log debug messages unless this is 0.
    variables.put("HA_debug", "0");
    variables.put("HA_RSCTMP", AgentTools.STATE_FOLDER.toString());
    return variables;
  }
}
