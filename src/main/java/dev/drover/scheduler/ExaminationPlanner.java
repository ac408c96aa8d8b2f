package dev.drover.scheduler;

import dev.drover.model.AgentId;
import dev.drover.model.Role;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.ExaminationScope;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.Secrets;
import dev.drover.model.config.SignerOptions;
import dev.drover.model.fact.ConfiguredAgent;
import dev.drover.model.fact.ExaminationKind;
import dev.drover.model.plan.Examination;
import dev.drover.model.plan.NodeFileExaminations;
import dev.drover.model.signer.DataDirectory;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.status.Claim;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.ExaminationSubject;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ResourceHistory;
import dev.drover.scheduler.AbsentProviders.Provider;
import dev.drover.scheduler.facts.PrimitiveDefinition;
import dev.drover.scheduler.facts.PrimitiveSettings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Lists what a node examines of the resources that it could take over. */
public final class ExaminationPlanner {

  /** The meta attribute that tells an agent the resource's role on the examining node. */
  private static final String ROLE_VARIABLE = "drover-examination";

  /**
   * The examinations of one node.
   *
   * @param skipped why each of the others does not run
   * @param omission why further ones are not even listed; otherwise empty
   */
  public record NodePlan(
      List<Examination> examinations,
      Map<ExaminationSubject, String> skipped,
      AbsentProviders providers,
      String omission) {
    /** Returns a plan without any examination. */
    public static NodePlan omitting(String reason) {
      return new NodePlan(List.of(), Map.of(), AbsentProviders.NONE, reason);
    }
  }

  private final PrimitiveSettings settings;
  private final ResourceTies ties;
  private final NodeFileExaminations nodeFiles;
  private final boolean limitsDiscovery;

  /** The primitives that may be active on any node. */
  private final Set<String> active = new HashSet<>();

  /** The data directory of each signer that has one. */
  private final Map<String, DataDirectory> dataDirectories = new HashMap<>();

  public ExaminationPlanner(ClusterState state, Instant now) {
    for (SignerConfig signer : SignerConfig.in(state.configuration())) {
      DataDirectory.of(signer, state.configuration())
          .ifPresent(directory -> dataDirectories.put(signer.resource(), directory));
    }
    settings = new PrimitiveSettings(state, now);
    ties = new ResourceTies(state.configuration());
    nodeFiles = new NodeFileExaminations(state.configuration());
    state.status().nodes().forEach(node -> active.addAll(rolesOn(node).keySet()));
    limitsDiscovery =
        state.configuration().locations().stream()
            .anyMatch(each -> each.discovery() != null && !each.discovery().equals("always"));
  }

  /** Returns the role of each primitive that may be active on a node: started or promoted. */
  public static Map<String, Role> rolesOn(NodeState node) {
    Map<String, Role> roles = new HashMap<>();
    node.history().stream()
        .filter(ResourceHistory::mayBeActive)
        .forEach(history -> roles.put(history.primitive(), Role.STARTED));
    node.claims(roles::containsKey).stream()
        .filter(Claim::isPromoted)
        .forEach(claim -> roles.put(claim.primitive(), Role.PROMOTED));
    return roles;
  }

  /**
   * Plans the examinations of a node.
   *
   * @param first those that do not concern a service
   * @param limit the number of examinations from which further resources are left out
   */
  public NodePlan plan(NodeState node, List<Examination> first, int limit) {
    String omission = "";
    Map<String, Role> roles = rolesOn(node);
    Set<String> probed =
        node.history().stream().map(ResourceHistory::primitive).collect(Collectors.toSet());
    List<Examination> examinations = new ArrayList<>(first);
    Map<ExaminationSubject, String> skipped = new LinkedHashMap<>();
    List<Provider> providers = new ArrayList<>();
    for (PrimitiveDefinition primitive : settings.primitives()) {
      // No agent may run on a node on which its resource is never probed.
      boolean isKeptAway = (limitsDiscovery || node.remote()) && !probed.contains(primitive.name());
      if (isKeptAway || primitive.agent().isFenceDevice() || primitive.isRemoteConnection()) {
        continue;
      }
      Role role = roles.getOrDefault(primitive.name(), Role.STOPPED);
      ConfiguredAgent agent = settings.agentOn(primitive, node.name());
      if (role == Role.STOPPED && AbsentProviders.isProvider(agent)) {
        providers.add(
            new Provider(agent, usersOf(primitive), ties.startingAfter(primitive.name())));
      }
      if (examinations.size() >= limit) {
        omission = "it has reached its limit of %d examinations".formatted(limit);
        continue;
      }
      for (Examination each : listAll(primitive, agent.parameters(), role, node.name())) {
        findReasonToSkip(each.subject(), primitive, node)
            .ifPresentOrElse(
                reason -> skipped.put(each.subject(), reason), () -> examinations.add(each));
      }
    }
    return new NodePlan(examinations, skipped, new AbsentProviders(providers), omission);
  }

  /** Returns the primitives with which a provider would come to a node. */
  private Set<String> usersOf(PrimitiveDefinition provider) {
    Set<String> tied = ties.runningWith(provider.name());
    boolean runsNowhere = !active.contains(provider.name());
    // Such a one may only wait for the end of the node's standby.
    boolean mayComeByItself = provider.isInClone() || runsNowhere;
    // What keeps running after the provider was disabled would also start without it.
    boolean isSwitchedOff = ResourceConfig.isDisabled(provider.options()) && runsNowhere;
    return settings.primitives().stream()
        .map(PrimitiveDefinition::name)
        .filter(name -> mayComeByItself || tied.contains(name))
        .filter(name -> !(isSwitchedOff && active.contains(name)))
        .collect(Collectors.toSet());
  }

  private static Optional<String> findReasonToSkip(
      ExaminationSubject subject, PrimitiveDefinition primitive, NodeState node) {
    ExaminationScope scope = scopeOf(primitive);
    if (node.isUnmanaged(primitive.name())) {
      return Optional.of("it is unmanaged or in maintenance");
    } else if (scope == ExaminationScope.NEVER && subject.kind() != ExaminationKind.CHECK) {
      return Optional.of("it has `%s: never`".formatted(ExaminationScope.OPTION));
    } else if (scope == ExaminationScope.FILES && subject.kind() == ExaminationKind.VALIDATION) {
      return Optional.of("it runs only with `%s: idle`".formatted(ExaminationScope.OPTION));
    }
    return Optional.empty();
  }

  private static ExaminationScope scopeOf(PrimitiveDefinition primitive) {
    return ExaminationScope.of(primitive.agent(), primitive.options());
  }

  private List<Examination> listAll(
      PrimitiveDefinition primitive, Map<String, String> parameters, Role role, String node) {
    List<Examination> all = new ArrayList<>();
    boolean isIdle = role == Role.STOPPED;
    if (isIdle) {
      kindOfFiles(primitive.agent())
          .ifPresent(kind ->
              all.add(
                  create(
                      kind,
                      primitive,
                      kind == ExaminationKind.COMPOSE ? parameters : Map.of(),
                      watermarkOf(primitive))));
    }
    DataDirectory directory = dataDirectories.get(primitive.name());
    if (isIdle && directory != null) {
      Map<String, String> project = primitive.agent().isComposeProject() ? parameters : Map.of();
      all.add(create(ExaminationKind.DATABASE, primitive, project, directory.toVariables()));
    }
    if (directory != null) {
      all.add(create(ExaminationKind.SPACE, primitive, Map.of(), directory.toVariables()));
    }
    all.addAll(nodeFiles.recurring(primitive.name(), primitive.agent(), parameters));
    if (primitive.agent().standard().equals("ocf")
        && (isIdle || scopeOf(primitive) == ExaminationScope.ALWAYS)) {
      all.add(
          create(
              ExaminationKind.VALIDATION,
              primitive,
              parameters,
              variablesOf(primitive, role, node)));
    }
    Map<String, String> secretFiles = new TreeMap<>(parameters);
    secretFiles.putAll(primitive.options());
    secretFiles
        .entrySet()
        .removeIf(each -> !Secrets.isFileReference(each.getKey(), each.getValue()));
    if (!secretFiles.isEmpty() && (isIdle || isUnpromoted(primitive, role))) {
      all.add(create(ExaminationKind.SECRETS, primitive, secretFiles, Map.of()));
    }
    for (CheckConfig check : CheckConfig.allIn(primitive.options())) {
      if (check.examines(role)) {
        var subject = new ExaminationSubject(ExaminationKind.CHECK, primitive.name(), check.name());
        all.add(new Examination(subject, null, check.settings(), Map.of()));
      }
    }
    return all;
  }

  private static Map<String, String> watermarkOf(PrimitiveDefinition primitive) {
    String program = primitive.options().getOrDefault(SignerOptions.WATERMARK_PROGRAM, "");
    return program.isEmpty() ? Map.of() : Map.of(SignerOptions.WATERMARK_PROGRAM, program);
  }

  private static Optional<ExaminationKind> kindOfFiles(AgentId agent) {
    return switch (agent.standard()) {
      case "systemd", "service" -> Optional.of(ExaminationKind.UNIT);
      case "ocf", "lsb" -> Optional.of(ExaminationKind.AGENT);
      case "compose" -> Optional.of(ExaminationKind.COMPOSE);
      default -> Optional.empty();
    };
  }

  private static Examination create(
      ExaminationKind kind,
      PrimitiveDefinition primitive,
      Map<String, String> parameters,
      Map<String, String> options) {
    return new Examination(
        new ExaminationSubject(kind, primitive.name(), ""), primitive.agent(), parameters, options);
  }

  private static boolean isUnpromoted(PrimitiveDefinition primitive, Role role) {
    return role == Role.STARTED && ResourceConfig.isPromotable(primitive.options());
  }

  private static Map<String, String> variablesOf(
      PrimitiveDefinition primitive, Role role, String node) {
    Map<String, String> variables = new TreeMap<>(primitive.options());
    variables.keySet().removeIf(CheckConfig::isCheckOrRoleOption);
    variables.put("on_node", node);
    variables.put(ROLE_VARIABLE, (isUnpromoted(primitive, role) ? Role.UNPROMOTED : role).label());
    return variables;
  }
}
