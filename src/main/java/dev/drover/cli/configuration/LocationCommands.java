package dev.drover.cli.configuration;

import dev.drover.cli.common.ResourceName;
import dev.drover.cli.common.UsageException;
import dev.drover.format.InputException;
import dev.drover.model.DurationParser;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.protocol.LocationRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that move or ban a resource, and that clear moves and bans. */
public final class LocationCommands {
  private LocationCommands() {}

  /** The arguments that all three commands have. */
  static final class Target {
    @Mixin private ChangeOptions change = new ChangeOptions();

    @Option(
        names = {"--promoted", "--master"},
        description = "Apply only to the promoted role. RESOURCE must be a promotable clone.")
    private boolean isPromoted;

    @Mixin private ResourceName resource = new ResourceName();

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "NODE",
        description = "The name of the node.")
    private @Nullable String node;

    int run(@Nullable Score score, @Nullable Duration duration) throws IOException, InputException {
      return change.relocate(
          new LocationRequest(
              resource.get(), node, score, isPromoted ? Role.PROMOTED : null, duration));
    }
  }

  /** The {@code --for} option. */
  static final class Lifetime {
    private static final Duration MIN = Duration.ofSeconds(1);
    private static final Duration MAX = Duration.ofDays(366);

    @Option(
        names = "--for",
        paramLabel = "TIME",
        description =
            "Expire after a time such as `30m`, `2h` or `PT2H`. `lifetime=TIME` does the same.")
    private @Nullable String time;

    @Nullable Duration get() {
      String text = time;
      return text == null
          ? null
          : DurationParser.parseTyped(text)
              .filter(duration -> duration.compareTo(MIN) >= 0 && duration.compareTo(MAX) <= 0)
              .orElseThrow(() ->
                  new UsageException(
                      "found `%s`, expected a duration from one second to one year, such as `2h` or `PT2H`"
                          .formatted(text)));
    }
  }

  /** Implements {@code drover resource move}. */
  @Command(
      name = "move",
      aliases = "move-with-constraint",
      description = {
        "Move a resource, or its promoted role, to a node.",
        "It stays there until you run `drover resource clear` or move it again, or until `--for` expires. Without NODE, it is banned from its current node only until it has moved, or for the time in `--for`. `drover resource switchover` moves it to a node without a lasting constraint."
      },
      footer = "  drover resource move web node2 --for 2h")
  public static final class MoveCommand implements Callable<Integer> {
    @Mixin private Target target = new Target();
    @Mixin private Lifetime lifetime = new Lifetime();

    @Override
    public Integer call() throws IOException, InputException {
      return target.run(Score.INFINITY, lifetime.get());
    }
  }

  /** Implements {@code drover resource ban}. */
  @Command(
      name = "ban",
      description = {
        "Keep a resource, or its promoted role, away from a node.",
        "The ban lasts until you run `drover resource clear`, or until `--for` expires. Without NODE, it applies to the current node."
      },
      footer = "  drover resource ban web node1")
  public static final class BanCommand implements Callable<Integer> {
    @Mixin private Target target = new Target();
    @Mixin private Lifetime lifetime = new Lifetime();

    @Override
    public Integer call() throws IOException, InputException {
      return target.run(Score.MINUS_INFINITY, lifetime.get());
    }
  }

  /** Implements {@code drover resource clear}. */
  @Command(
      name = "clear",
      description = {
        "Remove the constraints that `move` and `ban` created for a resource.",
        "This includes those of Pacemaker's tools. With NODE, only those for that node are removed. The resource may then move."
      },
      footer = "  drover resource clear web")
  public static final class ClearCommand implements Callable<Integer> {
    @Mixin private Target target = new Target();

    @Override
    public Integer call() throws IOException, InputException {
      return target.run(null, null);
    }
  }
}
