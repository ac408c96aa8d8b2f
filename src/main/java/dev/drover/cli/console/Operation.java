package dev.drover.cli.console;

import dev.drover.cli.console.Route.Parameters;
import dev.drover.cli.console.Route.RejectedRequestException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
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
            .orElseThrow(
                () ->
                    new RejectedRequestException(
                        400,
                        "found the operation `%s`, expected one of %s"
                            .formatted(name, List.of(Kind.values()))));
    boolean hasTarget = kind == Kind.MOVE || kind == Kind.PROMOTE;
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

  /** Returns the arguments of {@code drover}. */
  List<String> arguments() {
    List<String> arguments = new ArrayList<>(List.of(kind.words.split(" ")));
    arguments.add(subject);
    if (target != null) {
      arguments.add(target);
    }
    return arguments;
  }
}
