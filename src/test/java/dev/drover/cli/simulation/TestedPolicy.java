package dev.drover.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** A policy with one rule, which keeps a web server off the nodes that need a reboot. */
record TestedPolicy(Path folder) {
  static final String RULE = "web avoids a node that needs a reboot";

  static TestedPolicy createIn(Path parent) throws IOException {
    TestedPolicy policy = new TestedPolicy(parent.resolve("mine"));
    policy.write("policy.yaml", "fail-closed: true\n");
    policy.write(
        "3-score/reboot.drl",
        """
        import dev.drover.model.fact.*;

        rule "%s"
        when
          NodeAttribute($n : node, name == "reboot-required", isTrue())
        then
          insertLogical(new AvoidsNode("web", $n, "a pending reboot"));
        end
        """
            .formatted(RULE));
    policy.write(
        "cluster.yaml",
        """
        options: {fencing-enabled: false}
        nodes: [n1, n2]
        resources: [{primitive: web, agent: "systemd:nginx"}]
        """);
    return policy;
  }

  void write(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  void writeScenario(String name, String... steps) throws IOException {
    write(
        name + ".feature",
        "Feature: F\nScenario: %s\nGiven the cluster in \"cluster.yaml\"\n%s\n"
            .formatted(name, String.join("\n", steps)));
  }

  /** Runs its tests, and returns all output. */
  String test(int exitCode, String... options) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    String[] arguments =
        Stream.concat(Stream.of("test", "--rules", folder.toString()), Stream.of(options))
            .toArray(String[]::new);
    assertThat(Drover.run(out, out, arguments)).as("%s", text).isEqualTo(exitCode);
    return text.toString();
  }
}
