package dev.drover.cli;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.change.AgentCatalogue;
import dev.drover.format.xml.AgentMetadata;
import dev.drover.format.xml.AgentMetadataReader;
import dev.drover.format.xml.InvalidMetadataException;
import dev.drover.model.AgentId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.CRC32;

/**
 * What {@code src/test/pcs/record} has recorded: the results of {@code pcs}, and the metadata of
 * the agents that it used.
 */
final class PcsRecording implements AgentCatalogue {
  static final Path FOLDER = Path.of("src/test/pcs");
  private static final String REFRESH = "run src/test/pcs/record";

  /** The CIB after the commands of a form, and whether pcs has accepted all of them. */
  record Outcome(boolean isAccepted, String cib) {}

  private final String cib = Files.readString(FOLDER.resolve("cluster.xml"));
  private final Map<String, List<String>> linesByForm = new HashMap<>();
  private final Map<String, AgentMetadata> agents = new HashMap<>();

  PcsRecording() throws IOException, InvalidMetadataException {
    String[] entries = Files.readString(FOLDER.resolve("recording.txt")).split("\n\\$ ");
    CRC32 checksum = new CRC32();
    checksum.update(cib.getBytes(StandardCharsets.UTF_8));
    assertTrue(entries[0].endsWith(" " + Long.toHexString(checksum.getValue())), REFRESH);
    for (int i = 1; i < entries.length; i++) {
      List<String> lines = entries[i].lines().toList();
      linesByForm.put(lines.get(0), lines.subList(1, lines.size()));
    }
    for (String line : Files.readAllLines(FOLDER.resolve("agents.xml"))) {
      if (line.startsWith("<resource-agent")) {
        String name = line.split("\"", -1)[1];
        agents.put(name, AgentMetadataReader.read(name, line));
      }
    }
  }

  /** Returns the CIB with which each form begins. */
  String cib() {
    return cib;
  }

  Outcome outcome(String form) {
    List<String> recorded = linesByForm.get(form);
    assertNotNull(recorded, REFRESH);
    List<String> lines = new ArrayList<>(cib.lines().toList());
    for (int i = recorded.size() - 1; i >= 0 && recorded.get(i).startsWith("@"); i--) {
      String[] change = recorded.get(i).split(" ", 4);
      int first = Integer.parseInt(change[1]);
      lines.subList(first, first + Integer.parseInt(change[2])).clear();
      lines.add(first, change.length > 3 ? change[3] : "");
    }
    return new Outcome(!recorded.contains("rejected"), String.join("\n", lines));
  }

  @Override
  public Set<String> findAll() {
    return agents.keySet();
  }

  @Override
  public boolean isInstalled(AgentId agent) {
    return agents.containsKey(agent.toString());
  }

  @Override
  public AgentMetadata readMetadata(AgentId agent) {
    return agents.get(agent.toString());
  }
}
