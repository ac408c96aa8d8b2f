package dev.drover.change;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.format.xml.AgentMetadata;
import dev.drover.format.xml.AgentMetadata.Flag;
import dev.drover.format.xml.AgentMetadata.Parameter;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.fact.ParameterMistake;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ParameterProblemFinderTest {
  private static final Parameter IP =
      new Parameter("ip", Set.of(Flag.REQUIRED), "string", null, null, List.of(), "");
  private static final Parameter NETMASK =
      new Parameter("cidr_netmask", Set.of(), "string", "", null, List.of(), "");
  private static final Parameter FORMER_NAME =
      new Parameter(
          "ipaddr", Set.of(Flag.REQUIRED, Flag.DEPRECATED), "string", null, null, List.of(), "");
  private static final Parameter NEW_NAME =
      new Parameter("ip", Set.of(Flag.REQUIRED), "string", null, "ipaddr", List.of(), "");

  private static AgentMetadata metadata(Parameter... parameters) {
    return new AgentMetadata("", "", "", List.of(parameters), List.of());
  }

  private static List<String> problems(
      String agent, String parameters, Set<String> inherited, AgentMetadata... metadata)
      throws Exception {
    ResourceConfig resource =
        ClusterFileReader.read(
                "nodes: [a]\nresources: [{primitive: web, agent: '%s', parameters: %s}]"
                    .formatted(agent, parameters),
                "test")
            .configuration()
            .resources()
            .get(0);
    return ParameterProblemFinder.find(resource, inherited, List.of(metadata)).stream()
        .map(ParameterProblemFinderTest::text)
        .toList();
  }

  private static String text(ParameterMistake mistake) {
    return (mistake.missing() ? "web without " : "")
        + mistake.parameter()
        + (mistake.suggestion().isEmpty() ? "" : ": " + mistake.suggestion());
  }

  @Test
  void onlyFenceAgentsReadADashAsAnUnderscore() throws Exception {
    assertEquals(
        List.of(), problems("stonith:fence_x", "{cidr-netmask: 1}", Set.of(), metadata(NETMASK)));
    assertEquals(
        List.of("cidr-netmask: did you mean `cidr_netmask`?"),
        problems("ocf:x:y", "{cidr-netmask: 1}", Set.of(), metadata(NETMASK)));
  }

  @Test
  void findsUnknownAndMissingParameters() throws Exception {
    assertEquals(
        List.of("cidr_netmsk: did you mean `cidr_netmask`?", "web without ip"),
        problems("ocf:x:y", "{cidr_netmsk: 24}", Set.of(), metadata(IP, NETMASK)));
    assertEquals(
        List.of(), problems("ocf:x:y", "{ip: 1.2.3.4, trace_ra: 1}", Set.of(), metadata(IP)));
  }

  @Test
  void misspeltParameterIsNotMissingToo() throws Exception {
    assertEquals(
        List.of("ipp: did you mean `ip`?"),
        problems("ocf:x:y", "{ipp: 1}", Set.of(), metadata(IP)));
  }

  @Test
  void enclosingResourceCanProvideParameter() throws Exception {
    assertEquals(List.of(), problems("ocf:x:y", "{}", Set.of("ip"), metadata(IP)));
  }

  @Test
  void oneNodeThatKnowsTheParameterIsEnough() throws Exception {
    assertEquals(
        List.of(),
        problems(
            "ocf:x:y", "{ip: 1, cidr_netmask: 2}", Set.of(), metadata(IP), metadata(IP, NETMASK)));
    assertEquals(List.of(), problems("ocf:x:y", "{anything: 1}", Set.of()));
  }

  @Test
  void clusterProvidesSomeParametersOfFencingDevices() throws Exception {
    AgentMetadata metadata =
        metadata(
            NEW_NAME,
            FORMER_NAME,
            new Parameter("plug", Set.of(Flag.REQUIRED), "string", null, null, List.of(), ""));
    assertEquals(
        List.of(),
        problems("stonith:fence_x", "{ipaddr: 1, pcmk_host_list: a}", Set.of(), metadata));
    assertEquals(
        List.of("web without ip"),
        problems("stonith:fence_x", "{pcmk_host_list: a}", Set.of(), metadata));
  }
}
