package dev.drover.daemon.execution;

import dev.drover.daemon.core.Machine;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.InstalledAgents;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.SecretFiles;
import dev.drover.executor.StartGuards;
import dev.drover.executor.local.AutostartFinder;
import dev.drover.model.AgentId;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.protocol.ClusterMessage.CommandRequest;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.ResponseData;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Answers questions about the agents and services on this node. On the event loop only. */
public final class AgentQuestionHandler {
  /** Asks for the names of all agents. */
  public static final String LIST_COMMAND = "member-list-agents";

  /** Asks for the metadata of one agent, as it prints them. */
  public static final String METADATA_COMMAND = "member-agent-metadata";

  /**
   * Asks which services this machine starts at boot; the arguments are their names, and {@link
   * #NODE}.
   */
  public static final String AUTOSTART_COMMAND = "member-autostart";

  /** Asks how units are defined; the arguments are their names, and {@link #NODE}. */
  public static final String UNITS_COMMAND = "member-units";

  /** Asks for the milliseconds since this machine has booted; 0 if they are unknown. */
  public static final String UPTIME_COMMAND = "member-uptime";

  /** Asks which of the arguments refer to a secret file that this node can read. */
  public static final String SECRETS_COMMAND = "member-secret-files";

  /**
   * Asks to guard some units and no others; the arguments are the names of their resources with
   * their agents, and {@link #NODE}.
   */
  public static final String GUARD_COMMAND = "member-guard-units";

  /** Asks whether the site file has {@code reach} addresses; the argument is {@link #NODE}. */
  public static final String REACH_COMMAND = "member-has-reach";

  /** All questions. */
  public static final List<String> COMMANDS =
      List.of(
          InstalledAgentInventory.COMMAND,
          LIST_COMMAND,
          METADATA_COMMAND,
          AUTOSTART_COMMAND,
          UNITS_COMMAND,
          UPTIME_COMMAND,
          SECRETS_COMMAND,
          CheckQuestionHandler.STATES_COMMAND,
          CheckQuestionHandler.TRIAL_COMMAND,
          ExaminationService.COMMAND,
          ExaminationService.FREE_DEVICES_COMMAND,
          REACH_COMMAND,
          GUARD_COMMAND);

  /** The argument with the name of an agent. */
  public static final String AGENT = "agent";

  /** The argument with the node that is asked. Some members ask the leader instead. */
  public static final String NODE = "#node";

  private static final Duration METADATA_TIMEOUT = Duration.ofSeconds(5);

  private final String node;
  private final NodeEventLoop loop;
  private final Machine machine;
  private final Executor fileReader;
  private final @Nullable InstalledAgents installedAgents;
  private final ResourceAgent resourceAgent;
  private final @Nullable AutostartFinder autostartFinder;
  private final StartGuards startGuards;
  private final CheckQuestionHandler checks;
  private final ExaminationService examinations;

  /**
   * Creates a handler.
   *
   * @param installedAgents the agents on this machine; null if they are unknown
   * @param resourceAgent runs agents for their metadata
   * @param autostartFinder finds services that this machine starts at boot; null if it starts none
   */
  public AgentQuestionHandler(
      NodeContext context,
      @Nullable InstalledAgents installedAgents,
      ResourceAgent resourceAgent,
      @Nullable AutostartFinder autostartFinder,
      StartGuards startGuards,
      ExaminationService examinations) {
    this.examinations = examinations;
    this.node = context.node();
    this.loop = context.loop();
    this.machine = context.machine();
    this.fileReader = machine.newThread("secret-files");
    this.installedAgents = installedAgents;
    this.resourceAgent = resourceAgent;
    this.autostartFinder = autostartFinder;
    this.startGuards = startGuards;
    this.checks = new CheckQuestionHandler(context, resourceAgent, fileReader);
  }

  /**
   * Answers a request if it is a question about agents.
   *
   * @param respond receives the response on the event loop
   * @return whether it is such a question
   */
  public boolean handle(CommandRequest request, Consumer<CommandResponse> respond) {
    switch (request.command()) {
      case InstalledAgentInventory.COMMAND ->
          respond.accept(
              installedAgents == null
                  ? CommandResponse.ok("")
                  : InstalledAgentInventory.findMissingAgents(installedAgents, request));
      case LIST_COMMAND ->
          respond.accept(
              CommandResponse.ok(
                  installedAgents == null ? "" : String.join("\n", installedAgents.findAll())));
      case UPTIME_COMMAND ->
          respond.accept(CommandResponse.ok(Long.toString(machine.uptime().toMillis())));
      case SECRETS_COMMAND -> fileReader.execute(() -> listReadableSecrets(request, respond));
      case CheckQuestionHandler.STATES_COMMAND -> respond.accept(checks.listStates());
      case CheckQuestionHandler.TRIAL_COMMAND -> checks.tryCheck(request.arguments(), respond);
      case GUARD_COMMAND ->
          runIfAddressed(request, respond, () -> guardUnits(request.arguments(), respond));
      case ExaminationService.COMMAND ->
          runIfAddressed(request, respond, () -> examinations.handle(request.arguments(), respond));
      case ExaminationService.FREE_DEVICES_COMMAND -> respond.accept(examinations.freeDevices());
      case REACH_COMMAND ->
          runIfAddressed(
              request,
              respond,
              () -> respond.accept(CommandResponse.ok(Boolean.toString(examinations.hasReach()))));
      case METADATA_COMMAND ->
          requestMetadata(request.arguments().getOrDefault(AGENT, ""), respond);
      case AUTOSTART_COMMAND, UNITS_COMMAND -> {
        Set<String> services = new HashSet<>(request.arguments().keySet());
        services.remove(NODE);
        if (!node.equals(request.arguments().get(NODE))) {
          respond.accept(CommandResponse.rejected("the request is for another node"));
        } else if (autostartFinder == null) {
          respond.accept(CommandResponse.ok(""));
        } else if (request.command().equals(UNITS_COMMAND)) {
          autostartFinder.queryUnits(services, units -> respondWith(units, "systemd", respond));
        } else {
          autostartFinder.find(
              services,
              found ->
                  respondWith(
                      found.map(names -> String.join("\n", names)), "systemd or docker", respond));
        }
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  private void runIfAddressed(
      CommandRequest request, Consumer<CommandResponse> respond, Runnable answer) {
    if (!node.equals(request.arguments().get(NODE))) {
      // A member of an older release has forwarded it, as it does with every unknown command.
      respond.accept(
          CommandResponse.rejected("the request is for another node")
              .withData(ResponseData.UNKNOWN_COMMAND));
      return;
    }
    answer.run();
  }

  private void guardUnits(Map<String, String> arguments, Consumer<CommandResponse> respond) {
    Map<String, AgentId> resources = new TreeMap<>();
    arguments.forEach((resource, agent) -> resources.put(resource, AgentId.parse(agent)));
    resources.remove(NODE);
    startGuards.replaceAll(
        resources,
        failure ->
            loop.execute(
                () ->
                    respond.accept(
                        failure.map(CommandResponse::rejected).orElse(CommandResponse.ok("")))));
  }

  /** Runs outside the event loop, because a file system may hang. */
  private void listReadableSecrets(CommandRequest request, Consumer<CommandResponse> respond) {
    var readable = request.arguments().keySet().stream().filter(SecretFiles::isReadable).toList();
    loop.execute(() -> respond.accept(CommandResponse.ok(String.join("\n", readable))));
  }

  private void requestMetadata(String agentName, Consumer<CommandResponse> respond) {
    resourceAgent.start(
        metadataCall(AgentId.parse(agentName), METADATA_TIMEOUT),
        result -> loop.execute(() -> respond.accept(toResponse(result))));
  }

  /** Responds on the event loop with the answer of a program, if there is one. */
  private void respondWith(
      Optional<String> answer, String asked, Consumer<CommandResponse> respond) {
    CommandResponse failure = CommandResponse.unavailable("the query of " + asked + " failed");
    loop.execute(() -> respond.accept(answer.map(CommandResponse::ok).orElse(failure)));
  }

  /** Returns the call by which an agent prints its metadata. */
  public static AgentCall metadataCall(AgentId agent, Duration timeout) {
    return new AgentCall(
        agent, agent.type(), Task.META_DATA, Duration.ZERO, timeout, Map.of(), Map.of());
  }

  private static CommandResponse toResponse(AgentResult result) {
    OperationResult outcome = result.operationResult();
    boolean hasSucceeded =
        outcome.status() == OperationResult.DONE && outcome.exitCode() == OcfExitCode.OK;
    if (hasSucceeded) {
      return CommandResponse.ok(result.output());
    }
    return CommandResponse.rejected(
        outcome.reason().isEmpty() ? OcfExitCode.describe(outcome.exitCode()) : outcome.reason());
  }
}
