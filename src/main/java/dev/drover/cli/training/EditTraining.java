package dev.drover.cli.training;

import dev.drover.cli.Drover;
import dev.drover.cli.common.RulesTrialProcess;
import dev.drover.daemon.rules.RulesTrial;
import dev.drover.format.PackagedText;
import dev.drover.model.config.FileDefaults;
import dev.drover.rules.source.Policy;
import dev.drover.rules.source.PolicyManifest;
import dev.drover.rules.source.StoredRules;
import dev.drover.state.ClusterStateSnapshot;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Runs the daily commands, and then compiles, checks and tries a policy, so that the launcher can
 * archive the classes of the compiler too.
 */
public final class EditTraining {

  private EditTraining() {}

  /** Takes an empty directory, which the caller deletes. The cache of rules must be empty. */
  public static void main(String[] args) throws IOException {
    ClassArchiveTraining.main(args);
    System.exit(train(Path.of(args[0])) ? 0 : 1);
  }

  /** Returns whether all steps have succeeded. */
  static boolean train(Path folder) throws IOException {
    Path policy = Files.createDirectory(folder.resolve("policy"));
    Files.writeString(policy.resolve(PolicyManifest.FILE_NAME), "");
    Files.writeString(
        Files.createDirectory(policy.resolve("3-score")).resolve("training.drl"),
        PackagedText.read(EditTraining.class, "policy.txt"));
    String text = PackagedText.read(EditTraining.class, "cluster.yaml");
    String cluster = Files.writeString(folder.resolve("cluster.yaml"), text).toString();
    return run("rules", "check", "--cluster", cluster, policy.toString())
        && run("simulate", "--run", "--rules", policy.toString(), cluster)
        && tryAsLeader(text, StoredRules.of(Policy.read(policy).orElseThrow()));
  }

  private static boolean run(String... args) {
    PrintWriter ignored = new PrintWriter(Writer.nullWriter());
    return Drover.run(ignored, ignored, args) == 0;
  }

  /** Does what the separate process of {@code policy apply} does. */
  private static boolean tryAsLeader(String clusterFile, StoredRules rules) {
    ClusterStateSnapshot present =
        new ClusterStateSnapshot(
            0,
            0,
            "cluster.yaml",
            clusterFile,
            List.of(),
            0,
            Map.of(),
            ClusterStateSnapshot.empty().status(),
            List.of(),
            List.of(),
            null,
            null,
            null,
            FileDefaults.ALWAYS,
            null);
    byte[] input = RulesTrial.encodeComparison(present, rules.entries());
    PrintStream ignored = new PrintStream(OutputStream.nullOutputStream());
    return RulesTrialProcess.run(new ByteArrayInputStream(input), ignored, TrainingCluster.MEMBERS)
        == 0;
  }
}
