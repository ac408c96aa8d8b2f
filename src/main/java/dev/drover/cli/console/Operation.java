package dev.drover.cli.console;

import dev.drover.change.ClusterStore;
import dev.drover.change.ConfigurationChange;
import dev.drover.change.ConfigurationChange.Mode;
import dev.drover.change.ConfigurationChange.Result;
import dev.drover.change.LocationChange;
import dev.drover.change.NodeMode;
import dev.drover.change.NodeModeChange;
import dev.drover.change.edit.ResourceModeChanges;
import dev.drover.cli.console.Route.Parameters;
import dev.drover.cli.console.Route.RejectedRequestException;
import dev.drover.format.InputException;
import dev.drover.format.ShellCommand;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.protocol.LocationRequest;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A command that the console can run.
 *
 * @param subject the name of a node or resource
 * @param target the node to which a resource moves; null for other kinds
 */
record Operation(Kind kind, String subject, @Nullable String target) {
  /** Excludes what a command line would read as an option, a file of arguments, or a setting. */
  private static final Pattern NAME = Pattern.compile("(?![-@])[^=\\p{Cntrl}]{1,255}");

  /** Lists the commands. The page names them as their constants are named. */
  enum Kind {
    STANDBY("node standby"),
    UNSTANDBY("node unstandby"),
    MAINTENANCE("node maintenance"),
    UNMAINTENANCE("node unmaintenance"),
    SWITCHOVER("resource switchover"),
    MOVE("resource move"),
    PROMOTE("resource move --promoted"),
    CLEAR("resource clear"),
    CLEANUP("resource cleanup"),
    ENABLE("resource enable"),
    DISABLE("resource disable");

    private final String words;

    Kind(String words) {
      this.words = words;
    }
  }

  static Operation read(Parameters parameters) throws RejectedRequestException {
    String name = parameters.require("operation");
    Kind kind =
        Stream.of(Kind.values())
            .filter(each -> each.name().equals(name))
            .findFirst()
            .orElseThrow(() ->
                new RejectedRequestException(
                    400,
                    "found the operation `%s`, expected one of %s"
                        .formatted(name, List.of(Kind.values()))));
    boolean hasTarget = kind == Kind.SWITCHOVER || kind == Kind.MOVE || kind == Kind.PROMOTE;
    return new Operation(
        kind, readName(parameters, "subject"), hasTarget ? readName(parameters, "target") : null);
  }

  private static String readName(Parameters parameters, String parameter)
      throws RejectedRequestException {
    String name = parameters.require(parameter);
    if (!NAME.matcher(name).matches()) {
      throw new RejectedRequestException(
          400, "found `%s`, expected the name of a node or resource".formatted(name));
    }
    return name;
  }

  /** Returns whether a finding can reject the operation, as it cannot an override. */
  boolean editsFile() {
    return kind == Kind.ENABLE || kind == Kind.DISABLE;
  }

  /** Previews or applies the change of the configuration. */
  Result send(ClusterStore store, Mode mode) throws IOException, InputException {
    List<String> names = List.of(subject);
    ConfigurationChange file = new ConfigurationChange(store, mode);
    Role role = kind == Kind.PROMOTE ? Role.PROMOTED : null;
    Score score = kind == Kind.CLEAR ? null : Score.INFINITY;
    return switch (kind) {
      case STANDBY, UNSTANDBY ->
          new NodeModeChange(NodeMode.STANDBY, kind == Kind.STANDBY, names).send(store, mode);
      case MAINTENANCE, UNMAINTENANCE ->
          new NodeModeChange(NodeMode.MAINTENANCE, kind == Kind.MAINTENANCE, names)
              .send(store, mode);
      case MOVE, PROMOTE, CLEAR ->
          new LocationChange(new LocationRequest(subject, target, score, role, null))
              .send(store, mode);
      case ENABLE -> file.run(document -> new ResourceModeChanges(document).enable(names));
      case DISABLE -> file.run(document -> new ResourceModeChanges(document).disable(names));
      case CLEANUP, SWITCHOVER ->
          throw new IllegalStateException(kind + " is no change of the configuration");
    };
  }

  /** Returns the command for a shell. */
  String command() {
    return Stream.concat(Stream.of(subject), Stream.ofNullable(target))
        .map(ShellCommand::quote)
        .collect(Collectors.joining(" ", "drover " + kind.words + " ", ""));
  }
}
