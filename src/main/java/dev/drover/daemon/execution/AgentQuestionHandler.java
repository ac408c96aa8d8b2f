package dev.drover.daemon.execution;

import dev.drover.daemon.core.DaemonClock;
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
import dev.drover.executor.systemd.UnitJournal;
import dev.drover.model.AgentId;
import dev.drover.model.guard.GuardedService;
import dev.drover.model.guard.UnguardedUnits;
import dev.drover.model.status.Autostarts;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.JsonResponse;
import dev.drover.protocol.MemberRequest.Addressed;
import dev.drover.protocol.MemberRequest.DescribeUnits;
import dev.drover.protocol.MemberRequest.Examine;
import dev.drover.protocol.MemberRequest.FindAutostarted;
import dev.drover.protocol.MemberRequest.FindMissingAgents;
import dev.drover.protocol.MemberRequest.FindReadableSecrets;
import dev.drover.protocol.MemberRequest.FreeDevices;
import dev.drover.protocol.MemberRequest.GuardUnits;
import dev.drover.protocol.MemberRequest.HasReach;
import dev.drover.protocol.MemberRequest.ListCheckStates;
import dev.drover.protocol.MemberRequest.ListInstalledAgents;
import dev.drover.protocol.MemberRequest.NodeQuestion;
import dev.drover.protocol.MemberRequest.ReadBlockTime;
import dev.drover.protocol.MemberRequest.ReadClock;
import dev.drover.protocol.MemberRequest.ReadJournal;
import dev.drover.protocol.MemberRequest.ReadMetadata;
import dev.drover.protocol.MemberRequest.ShowUptime;
import dev.drover.protocol.MemberRequest.TryCheck;
import dev.drover.protocol.ResponseData;
import dev.drover.protocol.TypedResults;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Answers questions about the agents and services on this node. On the event loop only. */
public final class AgentQuestionHandler {

  private static final Duration METADATA_TIMEOUT = Duration.ofSeconds(5);

  private final String node;
  private final NodeEventLoop loop;
  private final Machine machine;
  private final DaemonClock clock;
  private final Executor fileReader;
  private final @Nullable InstalledAgents installedAgents;
  private final ResourceAgent resourceAgent;
  private final @Nullable AutostartFinder autostartFinder;
  private final UnitJournal unitJournal;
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
      UnitJournal unitJournal,
      StartGuards startGuards,
      ExaminationService examinations) {
    this.examinations = examinations;
    this.node = context.node();
    this.loop = context.loop();
    this.machine = context.machine();
    this.clock = context.daemonClock();
    this.fileReader = machine.newThread("secret-files");
    this.installedAgents = installedAgents;
    this.resourceAgent = resourceAgent;
    this.autostartFinder = autostartFinder;
    this.unitJournal = unitJournal;
    this.startGuards = startGuards;
    this.checks = new CheckQuestionHandler(context, resourceAgent, fileReader);
  }

  /**
   * Answers a question.
   *
   * @param respond receives the response on the event loop
   */
  public void handle(NodeQuestion question, Consumer<CommandResponse> respond) {
    if (question instanceof Addressed addressed && !addressed.node().equals(node)) {
      respond.accept(
          CommandResponse.rejected("the request is for another node")
              .withData(ResponseData.UNKNOWN_COMMAND));
    } else if (question instanceof FindMissingAgents wanted) {
      respond.accept(
          installedAgents == null
              ? CommandResponse.ok("")
              : InstalledAgentInventory.findMissingAgents(installedAgents, wanted.agents()));
    } else if (question instanceof ListInstalledAgents) {
      respond.accept(
          CommandResponse.ok(
              installedAgents == null ? "" : String.join("\n", installedAgents.findAll())));
    } else if (question instanceof ShowUptime) {
      respond.accept(CommandResponse.ok(Long.toString(machine.uptime().toMillis())));
    } else if (question instanceof ReadClock) {
      respond.accept(JsonResponse.of(clock.read()));
    } else if (question instanceof FindReadableSecrets secrets) {
      fileReader.execute(() -> listReadableSecrets(secrets.references(), respond));
    } else if (question instanceof ListCheckStates) {
      respond.accept(checks.listStates());
    } else if (question instanceof ReadBlockTime wanted) {
      respond.accept(checks.readBlockTime(wanted.attribute()));
    } else if (question instanceof TryCheck trial) {
      checks.tryCheck(trial, respond);
    } else if (question instanceof GuardUnits units) {
      guardUnits(units, respond);
    } else if (question instanceof Examine examination) {
      examinations.handle(examination, respond);
    } else if (question instanceof FreeDevices) {
      respond.accept(examinations.freeDevices());
    } else if (question instanceof HasReach) {
      respond.accept(CommandResponse.ok(Boolean.toString(examinations.hasReach())));
    } else if (question instanceof ReadMetadata metadata) {
      requestMetadata(metadata.agent(), respond);
    } else if (question instanceof DescribeUnits wanted) {
      describeUnits(wanted.units(), respond);
    } else if (question instanceof ReadJournal wanted) {
      readJournal(wanted, respond);
    } else if (question instanceof FindAutostarted wanted) {
      findAutostarted(wanted.services(), respond);
    } else {
      throw new IllegalStateException("no handler for " + question.getClass());
    }
  }

  private void describeUnits(List<String> names, Consumer<CommandResponse> respond) {
    if (autostartFinder == null) {
      respond.accept(CommandResponse.ok(""));
      return;
    }
    autostartFinder.queryUnits(
        new HashSet<>(names),
        units -> respondWith(units.map(CommandResponse::ok), "systemd", respond));
  }

  private void readJournal(ReadJournal wanted, Consumer<CommandResponse> respond) {
    unitJournal.read(
        wanted.unit(),
        wanted.until() == 0 ? null : Instant.ofEpochSecond(wanted.until()),
        lines -> loop.execute(() -> respond.accept(CommandResponse.ok(String.join("\n", lines)))));
  }

  private void findAutostarted(List<String> services, Consumer<CommandResponse> respond) {
    if (autostartFinder == null) {
      respond.accept(TypedResults.toResponse(Autostarts.NONE));
      return;
    }
    autostartFinder.find(
        new HashSet<>(services),
        found -> respondWith(found.map(TypedResults::toResponse), "systemd or docker", respond));
  }

  private void guardUnits(GuardUnits units, Consumer<CommandResponse> respond) {
    Map<String, GuardedService> resources = new TreeMap<>();
    List<AgentId> unguarded = new ArrayList<>();
    units
        .agentsByResource()
        .forEach((resource, entry) ->
            UnguardedUnits.parse(entry)
                .ifPresentOrElse(
                    unguarded::add, () -> resources.put(resource, GuardedService.parse(entry))));
    startGuards.replaceAll(
        resources,
        unguarded,
        failure ->
            loop.execute(() ->
                respond.accept(
                    failure.map(CommandResponse::rejected).orElse(CommandResponse.ok("")))));
  }

  /** Runs outside the event loop, because a file system may hang. */
  private void listReadableSecrets(List<String> references, Consumer<CommandResponse> respond) {
    var readable = references.stream().filter(SecretFiles::isReadable).toList();
    loop.execute(() -> respond.accept(CommandResponse.ok(String.join("\n", readable))));
  }

  private void requestMetadata(String agentName, Consumer<CommandResponse> respond) {
    resourceAgent.start(
        metadataCall(AgentId.parse(agentName), METADATA_TIMEOUT),
        result -> loop.execute(() -> respond.accept(toResponse(result))));
  }

  /** Responds on the event loop with the answer of a program, if there is one. */
  private void respondWith(
      Optional<CommandResponse> answer, String asked, Consumer<CommandResponse> respond) {
    CommandResponse failure = CommandResponse.unavailable("the query of " + asked + " failed");
    loop.execute(() -> respond.accept(answer.orElse(failure)));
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
