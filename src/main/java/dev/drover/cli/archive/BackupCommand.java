package dev.drover.cli.archive;

import dev.drover.change.ClusterBackup;
import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.SiteOption;
import dev.drover.format.InputException;
import dev.drover.format.ShellCommand;
import dev.drover.format.TextArchive;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.MessageCodec;
import dev.drover.protocol.OperatorRequest.ExportState;
import dev.drover.transport.peer.NodeList;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code drover cluster backup}, which saves what a cluster knows. */
@Command(
    name = "backup",
    description = {
      "Back up the configuration, overrides, rules, revisions of the policy and granted tickets of a running cluster as a `.tar.gz` archive of text files.",
      "Only you can read it, because a configuration may contain passwords."
    },
    footer = "  drover cluster backup validators.tar.gz")
public final class BackupCommand implements Callable<Integer> {

  private static final int MAX_KEY_FILE_BYTES = 1 << 20;

  @Mixin private SiteOption site = new SiteOption();

  @Option(
      names = "--with-keys",
      description =
          "Also save the site file, certificates and private keys of this machine. Anyone who has them can impersonate this node.")
  private boolean hasKeys;

  @Parameters(paramLabel = "FILE", description = "The archive to create. It must not exist yet.")
  private Path file = Path.of("");

  @Override
  public Integer call() throws IOException, InputException {
    CommandSender sender = site.createSender();
    CommandResponse exported = sender.send(new ExportState());
    ClusterBackup backup = ClusterBackup.of(exported);
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    String cluster = site.readOperatorSite().cluster();
    Map<String, String> files = backup.toFiles(cluster, now);
    NodeList nodes = exported.result().nodes();
    if (nodes != null) {
      files.put("nodes.json", new String(MessageCodec.toJson(nodes), StandardCharsets.UTF_8));
    }
    if (hasKeys) {
      files.putAll(readKeys(site.file().toAbsolutePath().normalize().resolveSibling("")));
    }
    TextArchive.write(file, cluster + "-backup", files, now);
    for (String name : files.keySet()) {
      if (name.endsWith("/authority.key")) {
        sender.warn(
            "the backup contains `%s`, which can issue certificates for any node or operator%nhint: protect the backup like that key, and do not keep it on a node"
                .formatted(name));
      }
    }
    return sender.print(
        "Saved %d files in %s%s.%nTo restore them: drover cluster restore --dry-run %s"
            .formatted(
                files.size(),
                file,
                hasKeys ? ", with private keys" : "",
                ShellCommand.quote(file.toString())));
  }

  /** Reads the site files, certificates and keys in a directory, and in those below it. */
  private static Map<String, String> readKeys(Path folder) throws IOException {
    List<Path> paths;
    try (Stream<Path> found = Files.walk(folder, 2)) {
      paths =
          found
              .filter(Files::isRegularFile)
              .filter(path ->
                  path.toString().matches(".*(/site\\.yaml|/site\\.nodes\\.json|\\.pem|\\.key)"))
              .toList();
    }
    Map<String, String> texts = new TreeMap<>();
    for (Path path : paths) {
      if (Files.size(path) <= MAX_KEY_FILE_BYTES) {
        texts.put(
            "keys/" + folder.relativize(path), Files.readString(path, StandardCharsets.UTF_8));
      }
    }
    return texts;
  }
}
