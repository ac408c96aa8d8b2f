package dev.drover.daemon.command.agents;

import dev.drover.executor.tools.AgentToolRequestParser;
import dev.drover.model.StoredName;
import dev.drover.model.status.InstanceName;
import dev.drover.protocol.CommandArguments;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds a record for each request that a resource agent makes by one of its tools. Only the {@code
 * read} methods know under which names the tools send the fields.
 */
public final class AgentToolRequests {
  static final String LIST_VALUES = "get-all";

  /** The requests that change something, and so may only concern a worker node's own things. */
  private static final Set<String> CHANGES = Set.of("set", "delete", "ban");

  static final String READ_ELIGIBILITY = "eligibility-query";
  static final String WRITE_ELIGIBILITY = "eligibility-write";
  static final String DELETE_ELIGIBILITY = "eligibility-delete";

  /** The argument that is the same in all copies of one call's write. The daemon adds it. */
  static final String WRITE_ID = "write-id";

  private AgentToolRequests() {}

  /** Returns the kind of a request, such as {@code get} or {@code quorum}. */
  static String kindOf(CommandArguments arguments) {
    return arguments.require("do");
  }

  /** Returns whether a request changes an attribute, an option or a location. */
  static boolean isChange(CommandArguments arguments) {
    return CHANGES.contains(arguments.values().getOrDefault("do", ""))
        || changesEligibility(arguments);
  }

  static boolean changesEligibility(CommandArguments arguments) {
    String kind = arguments.get("do");
    return WRITE_ELIGIBILITY.equals(kind) || DELETE_ELIGIBILITY.equals(kind);
  }

  static boolean concernsEligibility(CommandArguments arguments) {
    return READ_ELIGIBILITY.equals(arguments.get("do")) || changesEligibility(arguments);
  }

  /** Returns whether a request concerns a transient or permanent attribute of a node. */
  static boolean concernsNodeAttribute(CommandArguments arguments) {
    String scope = arguments.get("scope");
    return AttributeScope.TRANSIENT.sentName().equals(scope)
        || AttributeScope.PERMANENT.sentName().equals(scope);
  }

  /**
   * Returns the arguments after checking their texts, which may come from an untrusted node.
   *
   * @throws IllegalArgumentException if a text is invalid
   */
  public static CommandArguments check(CommandArguments arguments) {
    AgentToolRequestParser.check(arguments.values());
    return arguments;
  }

  /** Lists what an attribute belongs to, by the name under which tools send it. */
  enum AttributeScope {
    /** A node, until it restarts. */
    TRANSIENT("transient"),
    /** A node. */
    PERMANENT("permanent"),
    /** The capacity of a node. */
    NODE_UTILIZATION("utilization"),
    /** The capacity that a resource needs. */
    RESOURCE_UTILIZATION("resource-utilization"),
    /** The cluster: its options. */
    OPTION("option");

    private final String sentName;

    AttributeScope(String sentName) {
      this.sentName = sentName;
    }

    String sentName() {
      return sentName;
    }

    static AttributeScope of(String sentName) {
      for (AttributeScope scope : values()) {
        if (scope.sentName.equals(sentName)) {
          return scope;
        }
      }
      throw new IllegalArgumentException(
          "`%s`: expected transient, permanent, utilization, resource-utilization or option"
              .formatted(sentName));
    }
  }

  /**
   * Names an attribute.
   *
   * @param node the node it belongs to; for other scopes, the node of the agent
   * @param resource the resource it belongs to; null unless the scope is {@link
   *     AttributeScope#RESOURCE_UTILIZATION}
   */
  record AttributeName(AttributeScope scope, String node, @Nullable String resource, String name) {
    private static AttributeName read(CommandArguments arguments) {
      AttributeScope scope = AttributeScope.of(arguments.require("scope"));
      return new AttributeName(
          scope,
          arguments.require("node"),
          scope == AttributeScope.RESOURCE_UTILIZATION ? arguments.require("resource") : null,
          arguments.require("name"));
    }
  }

  /**
   * Asks for the value of an attribute.
   *
   * @param defaultValue the answer if the attribute has no value; null if that is an error
   * @param isLatest whether private values count, and those whose dampening has not ended
   */
  record ReadAttribute(AttributeName attribute, @Nullable String defaultValue, boolean isLatest) {
    static ReadAttribute read(CommandArguments arguments) {
      return new ReadAttribute(
          AttributeName.read(arguments), arguments.get("default"), arguments.get("latest") != null);
    }
  }

  /**
   * Sets or removes an attribute.
   *
   * @param value null removes it
   * @param dampening how long to wait for further changes, in milliseconds; null for not at all
   * @param isPrivate whether a new transient attribute is hidden from decisions
   */
  record ChangeAttribute(
      AttributeName attribute,
      @Nullable String value,
      @Nullable String dampening,
      boolean isPrivate) {
    static ChangeAttribute readSet(CommandArguments arguments) {
      return read(arguments, arguments.require("value"));
    }

    static ChangeAttribute readDelete(CommandArguments arguments) {
      return read(arguments, null);
    }

    private static ChangeAttribute read(CommandArguments arguments, @Nullable String value) {
      return new ChangeAttribute(
          AttributeName.read(arguments),
          value,
          arguments.get("dampening"),
          arguments.get("private") != null);
    }
  }

  /** Asks for the version of a record of eligibility, and for the marked nodes. */
  record ReadEligibility(String primitive) {
    static ReadEligibility read(CommandArguments arguments) {
      return new ReadEligibility(InstanceName.primitiveOf(arguments.require("resource")));
    }
  }

  /**
   * Changes a record of eligibility, if it has a version.
   *
   * @param nodes all nodes that are not eligible; null deletes the record
   * @param id see {@link #WRITE_ID}
   */
  record WriteEligibility(
      String primitive, String version, @Nullable List<String> nodes, String id) {
    static WriteEligibility readWrite(CommandArguments arguments) {
      String[] names = arguments.require("value").split(" ", -1);
      return read(arguments, Stream.of(names).filter(name -> !name.isEmpty()).distinct().toList());
    }

    static WriteEligibility readDelete(CommandArguments arguments) {
      return read(arguments, null);
    }

    private static WriteEligibility read(CommandArguments arguments, @Nullable List<String> nodes) {
      return new WriteEligibility(
          InstanceName.primitiveOf(arguments.require("resource")),
          arguments.require("version"),
          nodes,
          arguments.require(WRITE_ID));
    }
  }

  /** Asks for a meta option of a resource. */
  record ReadMetaOption(String resource, String name) {}

  /** Asks for the values of a transient attribute on all nodes. */
  record ListAttributeValues(String name) {}

  /** Asks whether health checks can set an attribute on several nodes at once. */
  record IsAttributeShared(String name) {}

  /** Asks for the last values of an attribute on nodes where its service has failed. */
  record ListFormerValues(String name) {}

  /** Asks whether there is quorum. */
  record ShowQuorum() {}

  /** Asks for the names of the reachable nodes. */
  record ListReachableNodes() {}

  /** Asks for all nodes, with their numbers. */
  record ListNodes() {}

  /** Asks for the number of a node. */
  record ShowNodeNumber(String node) {}

  /**
   * Asks for the cluster's state as a CIB.
   *
   * @param xpath selects elements; null for the whole CIB
   */
  record QueryCib(@StoredName("value") @Nullable String xpath) {}

  /** Asks for the whole state as XML, including the commands of checks and roles. */
  record QueryCibWithCommands() {}

  /**
   * Asks for the state of nodes and resources.
   *
   * @param onlyNode the only node to list, without resources; null for all
   */
  record ShowClusterStatus(boolean isXml, @Nullable String onlyNode) {
    static ShowClusterStatus read(CommandArguments arguments) {
      return new ShowClusterStatus("xml".equals(arguments.get("format")), arguments.get("name"));
    }
  }

  /** Asks what the cluster would do next. */
  record ShowPlannedActions() {}

  /** Asks where a resource runs. */
  record LocateResource(String resource) {}

  /** Asks for the recorded operations of a node. */
  record ListOperations(String node) {}

  /** Keeps a resource away from a node, until an operator clears that. */
  record BanResource(String resource, String node) {}
}
