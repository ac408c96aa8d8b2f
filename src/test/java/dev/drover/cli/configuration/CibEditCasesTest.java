package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.drover.change.ConfigurationChange;
import dev.drover.change.ConfigurationChange.Mode;
import dev.drover.change.FileStore;
import dev.drover.format.InputException;
import dev.drover.format.cib.CibReader;
import dev.drover.format.cib.TestCibFiles;
import dev.drover.format.configuration.ConfigurationWithTemplates;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.format.yaml.ClusterFileWriter;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.levels.TestLevel;
import dev.drover.loading.DefaultScheduler;
import dev.drover.model.ResourceKind;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Edits the CIBs in the directory that {@code -Ddrover.inputs} names. With {@code
 * -Ddrover.outputs}, the results are kept there, for example for {@code xmllint}.
 */
@EnabledIfSystemProperty(named = "drover.inputs", matches = ".+")
@Tag(TestLevel.SLOW)
class CibEditCasesTest extends FileCommandTestBase {
  private static final Pattern EPOCH = Pattern.compile("\\sepoch=\"(\\d+)\"");
  private static final String PAIR = "\\s*<nvpair [^>]*name=\"batch-limit\"[^>]*/>";

  @TestFactory
  Stream<DynamicTest> propertyChangesOnlyItselfAndTheEpoch() throws IOException {
    return inputs().stream()
        .map(input -> DynamicTest.dynamicTest(nameOf(input), () -> checkProperty(input)));
  }

  /** Takes every twelfth CIB, or as {@code -Ddrover.step} says. */
  @TestFactory
  Stream<DynamicTest> commandsHaveTheSameEffectAsOnAClusterFile() throws IOException {
    List<Path> inputs = inputs();
    return IntStream.iterate(
            0, i -> i < inputs.size(), i -> i + Integer.getInteger("drover.step", 12))
        .mapToObj(inputs::get)
        .map(input -> DynamicTest.dynamicTest(nameOf(input), () -> checkCommands(input)));
  }

  private static List<Path> inputs() throws IOException {
    try (Stream<Path> files = Files.list(Path.of(System.getProperty("drover.inputs")))) {
      return files.filter(each -> nameOf(each).endsWith(".xml")).sorted().toList();
    }
  }

  private static String nameOf(Path input) {
    return input.getFileName().toString();
  }

  private void checkProperty(Path input) throws IOException, InputException {
    String before = Files.readString(input);
    file = Files.writeString(folder.resolve("cib.xml"), before);
    String after = setProperty();

    assertThat(SettingSet.combine(TestCibFiles.read(file).configuration().options()))
        .containsEntry("batch-limit", "917");
    assertThat(epochOf(after)).isEqualTo(epochOf(before) + 1);
    assertThat(withoutPropertyAndEpoch(after)).isEqualTo(withoutPropertyAndEpoch(before));
    assertThat(setProperty()).isEqualTo(after);
  }

  private String setProperty() throws IOException, InputException {
    new ConfigurationChange(new FileStore(file, DefaultScheduler::create, null), Mode.PLAIN)
        .run(document -> document.changeSettings("options", Map.of("batch-limit", "917")));
    return Files.readString(file);
  }

  private static long epochOf(String cib) {
    Matcher epoch = EPOCH.matcher(cib);
    return epoch.find() ? Long.parseLong(epoch.group(1)) : 0;
  }

  /** Also removes the elements that exist only for the property. */
  private static String withoutPropertyAndEpoch(String cib) {
    return EPOCH
        .matcher(cib)
        .replaceFirst("")
        .replaceAll(PAIR, "")
        .replaceFirst(
            "\\s*<cluster_property_set id=\"cib-bootstrap-options\"(/>|>\\s*</cluster_property_set>)",
            "")
        .replaceFirst("<crm_config>\\s*</crm_config>", "<crm_config/>");
  }

  private void checkCommands(Path input) throws IOException, InputException {
    Path cib = Files.writeString(folder.resolve("cib.xml"), Files.readString(input));
    ConfigurationWithTemplates original = CibReader.readWithTemplates(Files.readString(cib), "cib");
    Path yaml =
        Files.writeString(folder.resolve("c.yaml"), ClusterFileWriter.write(original, List.of()));
    List<String> commands = commandsFor(original.configuration());
    assumeTrue(!commands.isEmpty(), "there is no primitive or no node");
    assumeFalse(
        Files.readString(yaml).contains("duplicates do not recur"),
        "the cluster file lacks operations of the CIB");
    int applied = 0;
    for (String command : commands) {
      file = yaml;
      if (run(command + " --force") != 0) {
        continue;
      }
      file = cib;
      out.getBuffer().setLength(0);
      assertThat(run(command + " --force")).as("%s: %s", command, out).isZero();
      ProblemCollector problems = ProblemCollector.forStoredText("yaml");
      YamlNode intended = YamlTreeReader.parse(Files.readString(yaml), problems);
      assertThat(contentOf(CibReader.readWithTemplates(Files.readString(cib), "cib")))
          .as(command)
          .isEqualTo(contentOf(ClusterFileReader.readWithTemplates(intended, problems)));
      keep(cib, nameOf(input) + "." + ++applied);
    }
    assertThat(applied).as("commands that fit the cluster file").isGreaterThan(commands.size() / 2);
  }

  private static void keep(Path cib, String name) throws IOException {
    String outputs = System.getProperty("drover.outputs");
    if (outputs != null) {
      Files.writeString(Path.of(outputs, name), Files.readString(cib));
    }
  }

  private static List<String> commandsFor(Configuration configuration) {
    List<ResourceConfig> primitives =
        configuration.allResources().filter(each -> each.kind() == ResourceKind.PRIMITIVE).toList();
    if (primitives.isEmpty() || configuration.nodes().isEmpty()) {
      return List.of();
    }
    String resource = primitives.get(primitives.size() - 1).id();
    String node = configuration.nodes().get(0).name();
    List<String> commands =
        new ArrayList<>(
            List.of(
                "resource meta %s priority=7 target-role=Stopped".formatted(resource),
                "resource update %s added=1 op monitor interval=77s timeout=9s".formatted(resource),
                "resource op add %s monitor interval=78s role=Promoted".formatted(resource),
                "constraint location %s rule score=5 role=Promoted #uname eq %s"
                    .formatted(resource, node),
                "resource group add added-group " + resource,
                "resource clone " + configuration.resources().get(0).id(),
                "resource delete " + primitives.get(primitives.size() / 2).id()));
    Stream.concat(
            configuration.orders().stream().map(order -> order.id()),
            configuration.colocations().stream().map(colocation -> colocation.id()))
        .findFirst()
        .ifPresent(id -> commands.add(0, "constraint remove " + id));
    return commands;
  }

  /** Returns a configuration without the ids and the order of settings, which have no meaning. */
  private static Object contentOf(ConfigurationWithTemplates content) throws InputException {
    String text = ClusterFileWriter.write(content, List.of());
    return contentOf(YamlTreeReader.parse(text, ProblemCollector.forStoredText("content")));
  }

  private static Object contentOf(YamlNode node) {
    if (node instanceof YamlNode.Mapping map) {
      Map<String, Object> content = new TreeMap<>();
      map.entries().forEach((key, entry) -> content.put(key, contentOf(entry.value())));
      return content;
    }
    return node instanceof YamlNode.Sequence list
        ? list.items().stream().map(CibEditCasesTest::contentOf).toList()
        : ((YamlNode.Scalar) node).value();
  }
}
