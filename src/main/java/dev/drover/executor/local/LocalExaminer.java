package dev.drover.executor.local;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.Examiner;
import dev.drover.executor.OcfAgent;
import dev.drover.executor.PacemakerToolCheck;
import dev.drover.executor.RequiredFiles;
import dev.drover.executor.SecretFiles;
import dev.drover.executor.UnitName;
import dev.drover.executor.check.CheckReading;
import dev.drover.executor.check.RequestAgent;
import dev.drover.executor.compose.ComposeAgent;
import dev.drover.executor.compose.ComposeExaminer;
import dev.drover.executor.compose.MountExaminer;
import dev.drover.executor.container.ServiceQueries;
import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.LocalProgramRunner.ProcessLimits;
import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.executor.signer.DataDirectoryExaminer;
import dev.drover.executor.signer.FreeSpace;
import dev.drover.executor.systemd.UnitExaminer;
import dev.drover.format.DaemonThreads;
import dev.drover.model.AgentId;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Secrets;
import dev.drover.model.config.SignerOptions;
import dev.drover.model.plan.Examination;
import dev.drover.model.plan.ExaminationResult;
import dev.drover.model.plan.ExaminationResult.Defect;
import dev.drover.model.signer.DataDirectory;
import dev.drover.model.status.ExaminationSubject;
import dev.drover.model.status.NoticeKind;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.transport.http.EndpointClient;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/** Runs examinations on threads and processes of their own, so that no operation waits for one. */
public final class LocalExaminer implements Examiner, AutoCloseable {
  private static final int MAX_PROGRAMS = 8;
  private static final Path FSTAB = Path.of("/etc/fstab");
  private static final ExaminationResult UNKNOWN_DATABASE =
      ExaminationResult.assumed("the node's release does not know this database");

  private final Path ocfRoot;
  private final @Nullable PacemakerToolCheck toolCheck;
  private final Path initScriptFolder;
  private final ComposeExaminer projects;
  private final MountExaminer mounts;
  private final ServiceQueries services;
  private final LocalProgramRunner runner =
      new LocalProgramRunner(ProcessLimits.defaults(MAX_PROGRAMS));
  private final EndpointClient endpoints = new EndpointClient();

  /** Each subject has at most one thread, even if its file system hangs. */
  private final Set<ExaminationSubject> running = ConcurrentHashMap.newKeySet();

  private final ThreadFactory threads = DaemonThreads.named("examination");

  /** Creates an examiner for the same directories as those of a {@link LocalAgentRunner}. */
  public LocalExaminer(
      Path ocfRoot,
      @Nullable Path toolFolder,
      Path initScriptFolder,
      ServiceQueries services,
      InstantSource monotonicClock) {
    this.services = services;
    this.ocfRoot = ocfRoot;
    this.toolCheck = toolFolder == null ? null : new PacemakerToolCheck(toolFolder);
    this.initScriptFolder = initScriptFolder;
    this.projects = new ComposeExaminer(ComposeAgent.DEFAULT_FOLDERS, monotonicClock);
    this.mounts = new MountExaminer(ComposeAgent.DEFAULT_FOLDERS, monotonicClock);
  }

  @Override
  public CompletableFuture<ExaminationResult> examine(
      Examination examination, boolean isRequested) {
    if (!running.add(examination.subject())) {
      return CompletableFuture.completedFuture(
          examination.resultOfHang(
              "the previous examination has not ended; a file system may hang"));
    }
    CompletableFuture<ExaminationResult> result = new CompletableFuture<>();
    ProgramRunner programs =
        (program, whenEnded) -> {
          if (result.isDone()) {
            whenEnded.accept(
                new ProgramResult(ProgramResult.EndKind.CANCELLED, -1, "", "", Duration.ZERO));
            return () -> {};
          }
          ProgramRunner.RunningProgram started = runner.start(program, whenEnded);
          var unused = result.thenRun(started::cancel);
          return started;
        };
    threads.newThread(() -> result.complete(run(examination, programs, isRequested))).start();
    return result;
  }

  private ExaminationResult run(
      Examination examination, ProgramRunner programs, boolean isRequested) {
    try {
      return switch (examination.subject().kind()) {
        case UNIT -> examineService(examination, programs);
        case AGENT -> toResult(examineAgent(agentOf(examination)));
        case VALIDATION -> validate(callOf(examination), programs);
        case COMPOSE -> toResult(projects.examine(callOf(examination), programs, isRequested));
        case DATABASE -> examineDataDirectory(examination);
        case SPACE -> examineSpace(examination);
        case RESTART_POLICY -> examineRestartPolicies(examination);
        case MOUNTS -> mounts.examine(callOf(examination), programs, isRequested);
        case FSTAB ->
            new FstabExaminer(programs, FSTAB, Path.of("/dev")).examine(examination.parameters());
        case DRBD -> new DrbdExaminer(programs).examine(examination.parameters());
        case SECRETS -> examineSecrets(examination.parameters());
        case CHECK -> runCheck(examination, programs);
        case FENCING, REACH -> throw new IllegalArgumentException(examination.toString());
      };
    } catch (InvalidPathException unusable) {
      return ExaminationResult.assumed("it names a path that the daemon's locale cannot encode");
    } finally {
      running.remove(examination.subject());
    }
  }

  private static AgentId agentOf(Examination examination) {
    return Objects.requireNonNull(examination.agent());
  }

  private static AgentCall callOf(Examination examination) {
    return new AgentCall(
        agentOf(examination),
        examination.subject().resource(),
        Task.VALIDATE_ALL,
        Duration.ZERO,
        examination.timeout(),
        examination.parameters(),
        examination.options());
  }

  private static ExaminationResult toResult(Optional<Defect> defect) {
    return ExaminationResult.of(defect.stream().toList());
  }

  private ExaminationResult examineService(Examination examination, ProgramRunner programs) {
    AgentId agent = agentOf(examination);
    if (agent.standard().equals("service") && Files.isRegularFile(fileOf(agent))) {
      return toResult(examineAgent(agent));
    }
    return new UnitExaminer(programs)
        .examine(
            UnitName.complete(agent.type()),
            examination.options().get(SignerOptions.WATERMARK_PROGRAM));
  }

  private ExaminationResult examineDataDirectory(Examination examination) {
    DataDirectory directory = DataDirectory.in(examination.options()).orElse(null);
    if (directory == null) {
      return UNKNOWN_DATABASE;
    }
    return new DataDirectoryExaminer(directory)
        .examine(services.findLaunches(callOf(examination)).join());
  }

  private static ExaminationResult examineSpace(Examination examination) {
    return DataDirectory.in(examination.options())
        .map(directory -> FreeSpace.in(Path.of(directory.path())).examine())
        .orElse(UNKNOWN_DATABASE);
  }

  private ExaminationResult examineRestartPolicies(Examination examination) {
    return services
        .findRestartPolicies(callOf(examination))
        .join()
        .map(ExaminationResult::ofNotices)
        .orElse(ExaminationResult.assumed("Compose cannot read the project"));
  }

  private Optional<Defect> examineAgent(AgentId agent) {
    return RequiredFiles.examineAgent(fileOf(agent));
  }

  private Path fileOf(AgentId agent) {
    String provider = agent.provider();
    return (provider == null ? initScriptFolder : ocfRoot.resolve("resource.d").resolve(provider))
        .resolve(agent.type());
  }

  private ExaminationResult validate(AgentCall call, ProgramRunner programs) {
    SecretFiles secretFiles = SecretFiles.read(call.parameters());
    if (secretFiles.problem() != null || examineAgent(call.agent()).isPresent()) {
      // Another examination reports that.
      return ExaminationResult.assumed("the agent cannot run");
    }
    CompletableFuture<AgentResult> end = new CompletableFuture<>();
    new OcfAgent(ocfRoot, toolCheck, programs, null).start(call, end::complete);
    AgentResult answer = end.join();
    OperationResult result = answer.operationResult();
    if (result.exitCode() == OcfExitCode.NOT_SUPPORTED) {
      return ExaminationResult.assumed("the agent lacks that action");
    }
    List<Defect> defects = new ArrayList<>();
    if (result.exitCode() != OcfExitCode.OK) {
      String reason =
          result.reason().isEmpty() ? OcfExitCode.describe(result.exitCode()) : result.reason();
      Optional<String> nic = findMissingInterface(call);
      defects.add(
          new Defect(
              reason + nic.map("; there is no interface `%s`"::formatted).orElse(""),
              RequiredFiles.findMissingIn(reason),
              nic.isPresent() || hasFoundNoInterface(call, result),
              false));
    }
    Secrets secrets = Secrets.of(secretFiles.parameters());
    for (NoticeKind kind : NoticeKind.values()) {
      answer
          .output()
          .lines()
          .filter(line -> line.startsWith(kind.prefix()))
          .map(line -> secrets.maskText(line.substring(kind.prefix().length())))
          .forEach(text -> defects.add(Defect.ofNotice(kind, text)));
    }
    return ExaminationResult.of(defects);
  }

  /** The agents of addresses only say that their helper has failed. */
  private static Optional<String> findMissingInterface(AgentCall call) {
    String nic = call.parameters().getOrDefault("nic", "");
    boolean isMissing =
        nic.matches("[\\w.-]+")
            && !call.parameters().containsKey("network_namespace")
            && Files.notExists(Path.of("/proc/sys/net/ipv4/conf", nic));
    return isMissing ? Optional.of(nic) : Optional.empty();
  }

  /** These agents have other exit codes for invalid parameters and missing programs. */
  private static boolean hasFoundNoInterface(AgentCall call, OperationResult result) {
    return call.parameters().containsKey("ip")
        && call.parameters().getOrDefault("nic", "").isEmpty()
        && result.status() == OperationResult.DONE
        && result.exitCode() == OcfExitCode.GENERIC_ERROR;
  }

  private static ExaminationResult examineSecrets(Map<String, String> references) {
    return ExaminationResult.of(
        references.entrySet().stream()
            .filter(each -> !SecretFiles.isReadable(each.getValue()))
            .map(each ->
                new Defect(
                    "the secret file for `%s` is missing, or does not contain exactly one line: %s"
                        .formatted(
                            each.getKey(), each.getValue().substring(Secrets.FILE_PREFIX.length())),
                    RequiredFiles.findMissingIn(each.getValue()),
                    false))
            .toList());
  }

  private ExaminationResult runCheck(Examination examination, ProgramRunner programs) {
    CheckConfig check = examination.check().orElseThrow();
    CompletableFuture<CheckReading> end = new CompletableFuture<>();
    CheckReading.take(
        new RequestAgent(programs, endpoints),
        examination.subject().resource(),
        check.with("timeout", examination.timeout().toMillis() + "ms"),
        end::complete);
    CheckReading reading = end.join();
    if (reading.equals(CheckReading.TOO_LARGE)) {
      return ExaminationResult.assumed(reading.detail());
    }
    String problem = reading.problem();
    if (problem == null) {
      return ExaminationResult.PASSED;
    }
    // The leader would not recognize a secret that was cut in half.
    String detail = reading.detail().replaceFirst("\\S*…$", "…");
    String reason = detail.isEmpty() ? problem : "%s (%s)".formatted(detail, problem);
    // A command such as `test -r FILE` fails without a word.
    String evidence =
        reading.detail().isEmpty() ? check.settings().getOrDefault("command", problem) : reason;
    return ExaminationResult.of(
        List.of(new Defect(reason, RequiredFiles.findMissingIn(evidence), false)));
  }

  @Override
  public void close() {
    runner.cancelAll();
    runner.close();
    endpoints.close();
  }
}
