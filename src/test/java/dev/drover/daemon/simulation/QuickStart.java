package dev.drover.daemon.simulation;

import dev.drover.cli.Drover;
import dev.drover.format.DurableFiles;
import dev.drover.format.InputException;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.peer.SiteFileReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The cluster of the quick start, with the cluster file that the validator's page writes for it.
 *
 * @param site the site file of the first member
 */
public record QuickStart(SiteConfiguration site, String clusterFile) {
  public static final String PAGE = "docs/quick-start.md";
  private static final Pattern INIT_COMMAND =
      Pattern.compile("(?m)^\\w+# drover (cluster init .*)$");

  /** {@code ShippedStartersTest} compares this file with what the validator's page writes. */
  private static final String CLUSTER_FILE = "src/test/simulation/validators/quick-start.yaml";

  static QuickStart read(Path home) throws IOException, InputException {
    String page = Files.readString(home.resolve(PAGE));
    return new QuickStart(
        initialize(find(INIT_COMMAND, page)), readWithoutSecretFiles(home.resolve(CLUSTER_FILE)));
  }

  /** The simulated machines have no files of their own. */
  private static String readWithoutSecretFiles(Path file) throws IOException {
    return Files.readString(file).replaceAll("secret-file:[\\w./-]+", "secret");
  }

  /** Returns the cluster file that {@code config init} writes with some arguments. */
  public static String writeStarter(String arguments) throws IOException {
    Path folder = Files.createTempDirectory("starter");
    try {
      run("config init " + arguments, "--force", "--output-dir", folder.toString());
      return readWithoutSecretFiles(folder.resolve("cluster.yaml"));
    } finally {
      DurableFiles.deleteWithoutSync(folder);
    }
  }

  private static String find(Pattern pattern, String page) {
    return pattern.matcher(page).results().findFirst().orElseThrow().group(1);
  }

  private static SiteConfiguration initialize(String command) throws IOException, InputException {
    Path folder = Files.createTempDirectory("quick-start");
    try {
      Path output = folder.resolve("cluster");
      run(command, "--output-dir", output.toString());
      String firstMember = command.replaceFirst(".*?--member (\\w+)=.*", "$1");
      return SiteFileReader.read(output.resolve(firstMember).resolve("site.yaml"));
    } finally {
      DurableFiles.deleteWithoutSync(folder);
    }
  }

  /** Returns a cluster file after commands such as {@code property set maintenance-mode=true}. */
  public static String edit(String text, List<String> commands) throws IOException {
    Path folder = Files.createTempDirectory("cluster-file");
    try {
      Path file = Files.writeString(folder.resolve("cluster.yaml"), text);
      // The agents need not be installed on this machine.
      commands.forEach(command -> run(command, "--file", file.toString(), "--force"));
      return Files.readString(file);
    } finally {
      DurableFiles.deleteWithoutSync(folder);
    }
  }

  private static void run(String command, String... options) {
    List<String> words = new ArrayList<>(List.of(command.split(" +")));
    // These need other machines.
    words.removeAll(List.of("--install", "--wait"));
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output, true);
    String[] all = Stream.concat(words.stream(), Stream.of(options)).toArray(String[]::new);
    if (Drover.run(writer, writer, all) != 0) {
      throw new IllegalStateException("`drover %s` has failed:\n%s".formatted(command, output));
    }
  }
}
