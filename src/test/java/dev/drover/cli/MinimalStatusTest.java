package dev.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.common.ColorWriter;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.status.MinimalStatusClient;
import dev.drover.cli.training.TrainingSocketServer;
import dev.drover.daemon.core.NodeListFile;
import dev.drover.protocol.ClusterMessage.CommandRequest;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.ResponseData;
import dev.drover.protocol.socket.CommandSocket;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.SiteFileReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ToIntBiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that {@code status} sends and prints the same with the minimal client as with {@code
 * --site}, which takes the whole program. The site's key is invalid, so an attempt over the network
 * ends with an error before it connects.
 */
class MinimalStatusTest {
  private static final String SITE =
      """
      cluster: shop
      node: %s
      role: %s
      data: one
      members: {a: {addresses: [127.0.0.1]}}
      """;
  private static final CommandResponse HEALTHY =
      CommandResponse.ok("Nothing is wrong.\n  * Online: [ a ]\n").withData(ResponseData.EMPTY);

  private record Outcome(int exitCode, String out, String err, List<CommandRequest> requests) {}

  @TempDir private Path folder;
  private final List<CommandRequest> requests = new CopyOnWriteArrayList<>();
  private volatile CommandResponse response = HEALTHY;
  private TrainingSocketServer daemon;
  private Path site;
  private Path cache;

  @BeforeEach
  void createMember() throws IOException {
    site = Files.writeString(folder.resolve("site.yaml"), SITE.formatted("a", "member"));
    cache = Files.createDirectory(folder.resolve("cache"));
    Path operator = Files.createDirectory(folder.resolve("operator"));
    Files.writeString(operator.resolve("site.yaml"), SITE.formatted("operator-a", "operator"));
    for (String name : List.of("node.pem", "node.key", "authority.pem")) {
      Files.writeString(operator.resolve(name), "invalid");
    }
    daemon =
        new TrainingSocketServer(
            CommandSocket.in(Files.createDirectory(folder.resolve("one"))),
            request -> {
              requests.add(request);
              return response;
            });
  }

  @AfterEach
  void stopDaemon() throws IOException {
    daemon.close();
  }

  static Stream<CommandResponse> responses() {
    return Stream.of(
        HEALTHY,
        HEALTHY.withText(""),
        HEALTHY.withText("One problem: web is FAILED on \033[2Jä\nhint: clean it up\n\n"),
        CommandResponse.rejected("2 problems:\n  * b: OFFLINE").withData(ResponseData.EMPTY),
        CommandResponse.unavailable("no leader").withData(ResponseData.EMPTY),
        CommandResponse.rejected("the operator `ann` was removed"),
        CommandResponse.invalid("unknown").withData(ResponseData.UNKNOWN_COMMAND),
        // from leaders of older releases
        CommandResponse.ok("Cluster Summary:"),
        CommandResponse.invalid("unknown command `status`"));
  }

  @ParameterizedTest
  @MethodSource("responses")
  void printsEachResponseAsTheWholeProgramDoes(CommandResponse next) {
    assertSameOutcome("status");
    response = next;
    for (int call = 0; call < 2; call++) {
      assertThat(assertSameOutcome("status").requests).hasSize(1);
      assertThat(assertSameOutcome("status", "--check").requests).hasSize(1);
    }
  }

  @Test
  void problemsAreColouredAndFailOnlyACheck() {
    assertSameOutcome("status");
    response = CommandResponse.rejected("One problem: x").withData(ResponseData.EMPTY);

    Outcome outcome = assertSameOutcome("status", "--check");

    assertThat(outcome.exitCode).isEqualTo(1);
    assertThat(outcome.out).isEqualTo("\033[1;31mOne problem:\033[0m x\n");
  }

  @Test
  void remembersNoRouteOfAnOperatorWhoseCertificateExpires() throws IOException {
    Files.writeString(folder.resolve("operator/site.yaml"), SITE.formatted("ann", "operator"));
    assertSameOutcome("status");
    assertThat(cache).isEmptyDirectory();
  }

  @Test
  void remembersTheRouteOnceAndOnlyForItsOwner() throws IOException {
    assertSameOutcome("status");
    Object first = routeIdentity();

    assertSameOutcome("status", "--check");

    assertThat(routeIdentity()).isEqualTo(first);
    assertThat(Files.getPosixFilePermissions(routeFile()))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @ParameterizedTest
  @CsvSource({
    "site.yaml, 'data: one', 'data: two'",
    "site.yaml, 'role: member', 'role: mumble'",
    "operator/site.yaml, cluster, clutter",
    "operator/site.yaml, 'role: operator', 'role: agent   '"
  })
  void noticesAnEditThatKeepsSizeAndTime(String name, String before, String after)
      throws IOException {
    assertSameOutcome("status");
    Path file = folder.resolve(name);
    FileTime time = Files.getLastModifiedTime(file);
    Files.writeString(file, Files.readString(file).replace(before, after));
    Files.setLastModifiedTime(file, time);

    assertThat(assertSameOutcome("status").requests).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "site.yaml",
        "operator/site.yaml",
        "operator/node.key",
        "operator/node.pem",
        "one/commands.sock"
      })
  void noticesAMissingFile(String name) throws IOException {
    assertSameOutcome("status");
    Files.delete(folder.resolve(name));

    Outcome outcome = assertSameOutcome("status");

    assertThat(outcome.requests).isEmpty();
    assertThat(outcome.err).contains("error:");
  }

  @ParameterizedTest
  @ValueSource(strings = {"site.nodes.json", "operator/site.nodes.json"})
  void noticesADamagedListOfNodes(String name) throws IOException {
    assertSameOutcome("status");
    Files.writeString(folder.resolve(name), "{");

    assertThat(assertSameOutcome("status").err).contains("a damaged file");
  }

  @Test
  void doesNotUseTheRouteOfAnotherSite() {
    assertSameOutcome("status");
    site = folder.resolve("operator/site.yaml");

    assertThat(assertSameOutcome("status").requests).isEmpty();
  }

  @Test
  void followsEachLaterListOfNodes() throws Exception {
    NodeListFile followed = NodeListFile.beside(folder.resolve("operator/site.yaml"));
    for (long version = 1; version <= 2; version++) {
      NodeList nodes =
          new NodeList(version, SiteFileReader.read(site).members(), List.of(), Map.of(), null);
      runMinimal("status");
      runMinimal("status");
      response = HEALTHY.withData(ResponseData.EMPTY.withNodes(nodes));

      assertThat(runMinimal("status").exitCode).isZero();

      assertThat(followed.read()).contains(nodes);
    }
  }

  @Test
  void worksWithADamagedOrMissingCache() throws IOException {
    assertSameOutcome("status");
    byte[] whole = Files.readAllBytes(routeFile());
    for (int length = 0; length < whole.length; length += 37) {
      Files.write(routeFile(), Arrays.copyOf(whole, length));
      assertThat(runMinimal("status").out).contains("Nothing is wrong.");
      assertThat(routeFile()).hasBinaryContent(whole);
    }
    cache = folder.resolve("missing");
    assertThat(assertSameOutcome("status").exitCode).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"status --full", "status --check --ready", "status xml", "events", ""})
  void leavesOtherCommandLinesToTheWholeProgram(String line) {
    assertThat(MinimalStatusClient.accepts(line.split(" "))).isFalse();
  }

  private Path routeFile() {
    return cache.resolve("drover.route");
  }

  private Object routeIdentity() throws IOException {
    return Files.readAttributes(routeFile(), BasicFileAttributes.class).fileKey();
  }

  private Outcome assertSameOutcome(String... words) {
    Outcome minimal = runMinimal(words);
    String[] withSite =
        Stream.concat(Stream.of(words), Stream.of("--site=" + site)).toArray(String[]::new);
    assertThat(minimal).isEqualTo(run((out, err) -> Drover.run(out, err, withSite)));
    return minimal;
  }

  private Outcome runMinimal(String... words) {
    assertThat(MinimalStatusClient.accepts(words)).isTrue();
    MinimalStatusClient client = new MinimalStatusClient(SiteOption.of(site), cache, words);
    return run((out, err) -> Drover.run(client, out, err));
  }

  private Outcome run(ToIntBiFunction<PrintWriter, PrintWriter> program) {
    requests.clear();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    int exitCode = program.applyAsInt(new ColorWriter(out), new ColorWriter(err));
    return new Outcome(
        exitCode,
        out.toString(StandardCharsets.UTF_8),
        err.toString(StandardCharsets.UTF_8),
        List.copyOf(requests));
  }
}
