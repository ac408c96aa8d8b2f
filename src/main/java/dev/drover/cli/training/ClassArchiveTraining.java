package dev.drover.cli.training;

import dev.drover.cli.Drover;
import dev.drover.cli.common.SchedulerLoader;
import dev.drover.format.DurableFiles;
import dev.drover.loading.DefaultScheduler;
import dev.drover.protocol.MessageCodec;
import dev.drover.protocol.ResponseData.ChangePreview;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs the daily commands, so that the launcher can archive the classes that they load. */
public final class ClassArchiveTraining {
  /** A site without a daemon and without a valid key: its commands fail before they connect. */
  private static final String SITE =
      """
      cluster: training
      node: %s
      role: %s
      data: .
      members: {a: {addresses: [127.0.0.1]}}
      tls: {authority: site.yaml, certificate: site.yaml, key: site.yaml}
      """;

  private ClassArchiveTraining() {}

  /** Takes the directory in which it may create temporary files. */
  public static void main(String[] args) throws IOException {
    Path directory = Files.createTempDirectory(Path.of(args[0]), "training");
    try {
      train(directory);
    } finally {
      DurableFiles.deleteWithoutSync(directory);
    }
  }

  private static void train(Path directory) throws IOException {
    Path pair = DefaultScheduler.installationFolder().resolve("scenarios/validator-pair");
    String scenario = pair.resolve("active-node-loses-power.yaml").toString();
    String site =
        Files.writeString(directory.resolve("site.yaml"), SITE.formatted("a", "member")).toString();
    Files.writeString(
        Files.createDirectory(directory.resolve("operator")).resolve("site.yaml"),
        SITE.formatted("operator-a", "operator"));
    String cluster =
        Files.writeString(
                directory.resolve("cluster.yaml"),
                "nodes: [a]\nresources:\n  - {primitive: web, agent: 'systemd:web'}\n")
            .toString();

    SchedulerLoader.preloadIfSimulating("simulate");
    run("simulate", scenario);
    run("why", "web", cluster);
    run("cluster", "verify", cluster);
    run("--help");
    run("status", "--site", site);
    run("events", "--site", site);
    run("node", "standby", "a", "--site", site);
    run("resource", "disable", "web", "-f", cluster);
    LocalCommandTraining.run(Path.of(site));
    MessageCodec.decodeResponseData(
        MessageCodec.encode(
            new ChangePreview(false, List.of(), List.of()).toResponse("").result()));
  }

  private static void run(String... args) {
    PrintWriter ignored = new PrintWriter(Writer.nullWriter());
    Drover.run(ignored, ignored, args);
  }
}
