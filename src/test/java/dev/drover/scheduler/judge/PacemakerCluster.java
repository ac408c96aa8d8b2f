package dev.drover.scheduler.judge;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Runs a generated cluster with the installed {@code crm_simulate}, once for each transition. */
final class PacemakerCluster implements SimulatedCluster {
  private static final int MAX_TRANSITIONS = 10;
  private static final int TIMEOUT_SECONDS = 60;

  private final Situation situation;

  /** Only the first input is validated, because that takes longer than the simulation. */
  private String schema = "pacemaker-3.7";

  private String status = "<status/>";
  private Placement placement = Placement.EMPTY;

  PacemakerCluster(Cluster cluster) {
    situation = new Situation(cluster);
  }

  @Override
  public Result run(Step step) {
    List<String> injections = injections(step.event());
    if (step.event() != null) {
      step.event().applyTo(situation);
    }
    for (int transition = 0; transition < MAX_TRANSITIONS; transition++) {
      if (!simulate(transition == 0 ? injections : List.of())) {
        return new Result(placement, List.of(), List.of());
      }
    }
    String error = "the cluster still acts after " + MAX_TRANSITIONS + " transitions";
    return new Result(placement, List.of(), List.of(error));
  }

  /** A step ends only with a decision that is empty. */
  @Override
  public List<String> decideAgain() {
    return List.of();
  }

  /** Returns the arguments for an event, unless it only changes the configuration. */
  private List<String> injections(@Nullable Event event) {
    if (event == null) {
      return situation.cluster.nodes.stream().map(node -> "--node-up=" + node).toList();
    } else if (event instanceof Event.NodeLost lost) {
      return List.of("--node-fail=" + lost.node());
    } else if (event instanceof Event.NodeReturns returned) {
      return List.of("--node-up=" + returned.node());
    } else if (event instanceof Event.Failure failure) {
      boolean isPromoted = placement.of(failure.service()).promoted().contains(failure.node());
      int seconds = isPromoted ? CibFile.PROMOTED_MONITOR_SECONDS : CibFile.MONITOR_SECONDS;
      return List.of(
          "--op-inject=%s_monitor_%d@%s=7"
              .formatted(failure.service().id, seconds * 1000, failure.node()));
    }
    return List.of();
  }

  /** Simulates one transition, and returns whether it had any action. */
  private boolean simulate(List<String> injections) {
    try {
      Path folder = Files.createTempDirectory("placement");
      try {
        return simulateIn(folder, injections);
      } finally {
        try (Stream<Path> files = Files.list(folder)) {
          for (Path file : files.toList()) {
            Files.delete(file);
          }
        }
        Files.delete(folder);
      }
    } catch (IOException | SAXException | ParserConfigurationException failed) {
      throw new IllegalStateException("cannot simulate with `crm_simulate`", failed);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(stopped);
    }
  }

  private boolean simulateIn(Path folder, List<String> injections)
      throws IOException, InterruptedException, SAXException, ParserConfigurationException {
    Files.writeString(folder.resolve("input.xml"), CibFile.write(situation, schema, status));
    schema = "none";
    List<String> command =
        new ArrayList<>(
            List.of(
                "crm_simulate",
                "--simulate",
                "--xml-file=input.xml",
                "--save-output=output.xml",
                "--save-graph=graph.xml",
                "--output-as=xml"));
    command.addAll(injections);
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectOutput(folder.resolve("report.xml").toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    builder.environment().put("CIB_shadow_dir", folder.toString());
    Process process = builder.start();
    if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      process.destroyForcibly().waitFor();
      throw new IOException("no result after " + TIMEOUT_SECONDS + " s");
    }
    if (!Files.exists(folder.resolve("graph.xml"))) {
      throw new IOException(Files.readString(folder.resolve("report.xml")));
    }
    String output = Files.readString(folder.resolve("output.xml"));
    status = output.substring(output.indexOf("<status"), output.lastIndexOf("</cib>"));
    String graph = Files.readString(folder.resolve("graph.xml"));
    boolean hasActions = graph.contains("<rsc_op") || graph.contains("<crm_event");
    if (!hasActions) {
      placement = readPlacement(folder.resolve("report.xml"));
    }
    return hasActions;
  }

  private static Placement readPlacement(Path report)
      throws IOException, SAXException, ParserConfigurationException {
    Document document =
        DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().parse(report.toFile());
    Element state = (Element) document.getElementsByTagName("revised_cluster_status").item(0);
    NodeList resources = state.getElementsByTagName("resource");
    Placement read = Placement.EMPTY;
    for (int i = 0; i < resources.getLength(); i++) {
      Element resource = (Element) resources.item(i);
      boolean isPromoted = resource.getAttribute("role").equals("Promoted");
      NodeList nodes = resource.getElementsByTagName("node");
      for (int j = 0; j < nodes.getLength(); j++) {
        String node = ((Element) nodes.item(j)).getAttribute("name");
        read = read.plus(resource.getAttribute("id"), node, isPromoted);
      }
    }
    return read;
  }
}
