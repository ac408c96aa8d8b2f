package dev.drover.format.report;

import dev.drover.format.report.AssessmentReport.InheritedProperties;
import dev.drover.model.Role;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.ResourceAssessment;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Map;

/** Writes an assessment as text: first the nodes, then the resources. */
public final class AssessmentReport {
  /**
   * Holds what a resource inherits from the groups, clones and bundles around it.
   *
   * @param promotable whether an enclosing clone or bundle is promotable
   * @param unique whether an enclosing clone is globally unique
   */
  public record InheritedProperties(boolean promotable, boolean unique) {
    public static final InheritedProperties NONE = new InheritedProperties(false, false);

    /** Returns the properties that the members of a resource inherit. */
    public InheritedProperties forMembersOf(ResourceAssessment collective) {
      return new InheritedProperties(
          promotable || collective.promotable(), unique || collective.unique());
    }
  }

  /** The state of a node that is down, and may be. */
  public static final String OFFLINE_STATE = "OFFLINE";

  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss'Z'").withZone(ZoneOffset.UTC);

  private AssessmentReport() {}

  /** Writes the status before the transition, with pending operations and notices. */
  public static String currentStatus(ClusterAssessment assessment) {
    String notices = managementNotice(assessment) + disabledAndBlocked(assessment);
    return notices + section("Current cluster status", assessment, true);
  }

  /** Writes the status after the transition. */
  public static String revisedStatus(ClusterAssessment assessment) {
    return section("Revised Cluster Status", assessment, false);
  }

  /**
   * Writes which recorded time a decision was based on.
   *
   * @param seconds since 1970
   */
  public static String executionDate(long seconds) {
    return "Using the original execution date of: " + date(Instant.ofEpochSecond(seconds)) + "\n";
  }

  /** Returns the state of each node by its name, in the words of the reports. */
  public static Map<String, String> nodeStates(ClusterAssessment assessment) {
    AssessmentQueries queries = AssessmentQueries.of(assessment, false);
    Map<String, String> states = new LinkedHashMap<>();
    assessment
        .nodes()
        .forEach(node -> states.put(node.name(), NodeSection.stateText(queries, node)));
    return states;
  }

  /** Formats a time in UTC. */
  public static String date(Instant time) {
    return DATE.format(time);
  }

  private static String section(String title, ClusterAssessment assessment, boolean showsPending) {
    AssessmentQueries queries = AssessmentQueries.of(assessment, showsPending);
    BulletList out = new BulletList().startSection(title);
    NodeSection.write(queries, out);
    if (!assessment.nodes().isEmpty()) {
      out.addBlankLine();
    }
    ResourceSection.write(queries, out);
    return out.toString();
  }

  /** Returns a notice if the cluster does not manage its resources; otherwise an empty text. */
  static String managementNotice(ClusterAssessment assessment) {
    return switch (assessment.management()) {
      case NORMAL -> "";
      case MAINTENANCE ->
          """

                        *** Resource management is DISABLED ***
            The cluster will not attempt to start, stop or recover services

          """;
      case STOP_ALL ->
          """

              *** Resource management is DISABLED ***
            The cluster will keep all resources stopped

          """;
    };
  }

  /**
   * Returns the number of disabled and blocked resource instances; an empty text if there are none.
   */
  private static String disabledAndBlocked(ClusterAssessment assessment) {
    ResourceInstanceTotals count = ResourceInstanceTotals.of(assessment);
    if (count.disabled() == 0 && count.blocked() == 0) {
      return "";
    }
    return "%s of %s resource instances DISABLED and %s BLOCKED from further action due to failure\n\n"
        .formatted(count.disabled(), count.all(), count.blocked());
  }

  /**
   * Counts the primitives that are configured or still active.
   *
   * @param disabled the primitives that the user wants stopped or not promoted
   * @param blocked the primitives that stay untouched after a failure
   */
  record ResourceInstanceTotals(int all, int disabled, int blocked) {
    private static final ResourceInstanceTotals NONE = new ResourceInstanceTotals(0, 0, 0);

    static ResourceInstanceTotals of(ClusterAssessment assessment) {
      return assessment.resources().stream()
          .map(resource -> of(resource, InheritedProperties.NONE))
          .reduce(NONE, ResourceInstanceTotals::plus);
    }

    private static ResourceInstanceTotals of(
        ResourceAssessment resource, InheritedProperties inherited) {
      if (!resource.members().isEmpty()) {
        return resource.members().stream()
            .map(member -> of(member, inherited.forMembersOf(resource)))
            .reduce(NONE, ResourceInstanceTotals::plus);
      }
      if (resource.removed() && !resource.role().isActive()) {
        return NONE;
      }
      boolean isDisabled =
          resource.targetRole() == Role.STOPPED
              || (resource.targetRole() == Role.UNPROMOTED && inherited.promotable());
      return new ResourceInstanceTotals(1, isDisabled ? 1 : 0, resource.blocked() ? 1 : 0);
    }

    private ResourceInstanceTotals plus(ResourceInstanceTotals other) {
      return new ResourceInstanceTotals(
          all + other.all, disabled + other.disabled, blocked + other.blocked);
    }
  }
}
