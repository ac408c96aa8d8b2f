package dev.drover.cli.simulation;

import dev.drover.model.fact.ValueParser;
import dev.drover.simulator.preview.StatusInjections;
import dev.drover.simulator.preview.StatusInjections.InjectedResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that change the reported cluster status before a simulation. */
final class InjectionOptions {
  @Option(
      names = {"-u", "--node-up"},
      paramLabel = "NODE",
      description = "Report a node as online.")
  private List<String> nodesUp = new ArrayList<>();

  @Option(
      names = "--all-online",
      description =
          "Report all members as online, with nothing running, whatever the file says about them.")
  private boolean allOnline;

  @Option(
      names = {"-d", "--node-down"},
      paramLabel = "NODE",
      description = "Report a node as cleanly stopped.")
  private List<String> nodesDown = new ArrayList<>();

  @Option(
      names = {"-f", "--node-fail"},
      paramLabel = "NODE",
      description = "Report a node as lost.")
  private List<String> nodesFailing = new ArrayList<>();

  @Option(
      names = {"-g", "--ticket-grant"},
      paramLabel = "TICKET",
      description = "Grant a ticket.")
  private List<String> ticketsGranted = new ArrayList<>();

  @Option(
      names = {"-r", "--ticket-revoke"},
      paramLabel = "TICKET",
      description = "Revoke a ticket.")
  private List<String> ticketsRevoked = new ArrayList<>();

  @Option(
      names = {"-b", "--ticket-standby"},
      paramLabel = "TICKET",
      description = "Put a ticket in standby.")
  private List<String> ticketsStandby = new ArrayList<>();

  @Option(
      names = {"-e", "--ticket-activate"},
      paramLabel = "TICKET",
      description = "Take a ticket out of standby.")
  private List<String> ticketsActivated = new ArrayList<>();

  @Option(
      names = {"-i", "--op-inject"},
      paramLabel = "OPERATION",
      converter = ResultConverter.class,
      description = "Add the result of an operation: " + InjectedResult.SYNTAX + ".")
  private List<InjectedResult> injectedResults = new ArrayList<>();

  @Option(
      names = {"-F", "--op-fail"},
      paramLabel = "OPERATION",
      converter = ResultConverter.class,
      description =
          "Make this operation fail during the simulation: " + InjectedResult.SYNTAX + ".")
  private List<InjectedResult> failingOperations = new ArrayList<>();

  @Option(
      names = {"-q", "--quorum"},
      paramLabel = "yes|no",
      converter = YesNoConverter.class,
      preprocessor = SeparateValue.class,
      description = "Set whether the cluster has quorum, such as `-q no`.")
  private @Nullable Boolean quorate;

  /** Returns whether the status in the file is replaced by one in which all members are up. */
  boolean allOnline() {
    return allOnline;
  }

  /** Returns whether the user says something about the state of nodes. */
  boolean changesNodes() {
    return allOnline || !nodesUp.isEmpty() || !nodesDown.isEmpty() || !nodesFailing.isEmpty();
  }

  StatusInjections injections() {
    return new StatusInjections(
        quorate,
        nodesUp,
        nodesDown,
        nodesFailing,
        ticketsGranted,
        ticketsRevoked,
        ticketsStandby,
        ticketsActivated,
        injectedResults);
  }

  /** Returns the operations that fail during the simulated transition. */
  List<InjectedResult> failingOperations() {
    return failingOperations;
  }

  /** Parses an operation with its result. */
  static final class ResultConverter implements ITypeConverter<InjectedResult> {
    @Override
    public InjectedResult convert(String value) {
      return InjectedResult.parse(value)
          .orElseThrow(() ->
              new TypeConversionException(
                  "found `" + value + "`, expected " + InjectedResult.SYNTAX));
    }
  }

  /**
   * Also accepts a truth value that follows without an equals sign. The option has no value for
   * picocli, because it also works without one.
   */
  static final class SeparateValue implements IParameterPreprocessor {
    @Override
    public boolean preprocess(
        Stack<String> arguments, CommandSpec command, ArgSpec option, Map<String, Object> info) {
      if (" ".equals(info.get("separator"))
          && !arguments.isEmpty()
          && List.of("yes", "no").contains(arguments.peek())) {
        option.setValue(arguments.pop().equals("yes"));
        return true;
      }
      return false;
    }
  }

  /** Parses {@code yes}, {@code no} and the other words for a truth value. */
  static final class YesNoConverter implements ITypeConverter<Boolean> {
    @Override
    public Boolean convert(String value) {
      return ValueParser.parseBoolean(value)
          .orElseThrow(
              () -> new TypeConversionException("found `" + value + "`, expected `yes` or `no`"));
    }
  }
}
