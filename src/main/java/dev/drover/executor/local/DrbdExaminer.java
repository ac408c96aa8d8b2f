package dev.drover.executor.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.format.InputException;
import dev.drover.format.xml.XmlElement;
import dev.drover.format.xml.XmlReader;
import dev.drover.format.xml.XmlReader.XmlLimits;
import dev.drover.model.plan.ExaminationResult;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Checks that the configuration of DRBD keeps a disk that has missed writes from a promotion. */
final class DrbdExaminer {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** The exit code of {@code env} for a missing program. */
  private static final int NOT_INSTALLED = 127;

  private static final ExaminationResult UNREADABLE =
      ExaminationResult.assumed("`drbdadm dump-xml all` gives no configuration");

  private final ProgramRunner programs;

  DrbdExaminer(ProgramRunner programs) {
    this.programs = programs;
  }

  /**
   * Returns a notice if a setting is missing, and blocks meanwhile. A node without the resource
   * passes, because it can promote nothing.
   */
  ExaminationResult examine(Map<String, String> parameters) {
    String file = parameters.getOrDefault("drbdconf", "/etc/drbd.conf");
    // The dump of a single resource lacks the section `common`.
    List<String> command = List.of("/usr/bin/env", "drbdadm", "-c", file, "dump-xml", "all");
    ProgramResult result = programs.resultOf(Program.of(command, TIMEOUT)).join();
    if (result.exitCode() == NOT_INSTALLED) {
      return ExaminationResult.PASSED;
    }
    try {
      var dump = new ByteArrayInputStream(result.output().getBytes(UTF_8));
      return judge(
          XmlReader.read(dump, "drbdadm", XmlLimits.DEFAULT),
          parameters.getOrDefault("drbd_resource", ""));
    } catch (IOException | InputException invalid) {
      return UNREADABLE;
    }
  }

  private static ExaminationResult judge(XmlElement configuration, String name) {
    XmlElement resource =
        configuration
            .children("resource")
            .filter(each -> name.equals(each.get("name")))
            .findFirst()
            .orElse(null);
    if (resource == null) {
      return ExaminationResult.PASSED;
    }
    Map<String, String> options = new HashMap<>();
    Stream.concat(configuration.children("common"), Stream.of(resource))
        .flatMap(XmlElement::selfAndDescendants)
        .filter(each -> each.is("option"))
        .forEach(option -> options.put(option.get("name", ""), option.get("value", "")));
    List<String> missing = new ArrayList<>();
    if (!"resource-and-stonith".equals(options.get("fencing"))) {
      missing.add("`fencing resource-and-stonith`");
    }
    if (options.getOrDefault("fence-peer", "").isBlank()) {
      missing.add("the handler `fence-peer`");
    }
    // With a quorum of its own, DRBD 9 refuses such a promotion itself.
    return missing.isEmpty() || !options.getOrDefault("quorum", "off").matches("off|1")
        ? ExaminationResult.PASSED
        : ExaminationResult.ofNotices(
            List.of(
                "the DRBD resource `%s` lacks %s".formatted(name, String.join(" and ", missing))));
  }
}
