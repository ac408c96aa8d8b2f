package dev.drover.tidy;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import dev.drover.levels.TestLevel;
import dev.drover.model.status.NodeFlags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which package may know which: what docs/contributing/architecture.md draws. */
@Tag(TestLevel.LINT)
class ArchitectureTest {
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .importPackages("dev.drover");

  /** From the bottom up: a package knows only those before it, and itself. */
  private static final List<String> LAYERS =
      List.of(
          "model",
          "format",
          "devices",
          "rules",
          "scheduler",
          "explanation",
          "verification",
          "transport",
          "raft",
          "executor",
          "fencing",
          "state",
          "protocol",
          "controller",
          "simulator",
          "change",
          "recording",
          "analysis",
          "client",
          "daemon",
          "loading",
          "testing",
          "replay",
          "setup",
          "editor",
          "cli");

  /** Whatever decides: the same state, rules and clock value give the same decision. */
  private static final String[] DECIDING = {
    ownPackage("model.."),
    ownPackage("scheduler.."),
    ownPackage("explanation.."),
    ownPackage("controller"),
    ownPackage("controller.dispatch.."),
    ownPackage("controller.signer.."),
    ownPackage("controller.gate.."),
    ownPackage("controller.pair.."),
    ownPackage("state.."),
    ownPackage("controller.transition.."),
    ownPackage("simulator"),
    ownPackage("simulator.cluster.."),
    ownPackage("simulator.preview.."),
    ownPackage("simulator.scenario.."),
    ownPackage("simulator.signer"),
  };

  /** Whatever depends only on its arguments. The analysis also words its results for reports. */
  private static final String[] PURE =
      Stream.concat(
              Stream.of(DECIDING),
              Stream.of(ownPackage("analysis.."), ownPackage("simulator.signer..")))
          .toArray(String[]::new);

  /** Whatever reads or writes a format. */
  private static final String[] PARSERS = {
    ownPackage("format.."),
    ownPackage("protocol"),
    ownPackage("simulator.reader.."),
    ownPackage("simulator.report.."),
    ownPackage("transport.peer.."),
  };

  /** The edges that the simulated cluster replaces, and what runs in processes of its own. */
  private static final String REAL_MACHINE =
      ".*\\.(SystemEnvironment|LocalMachine|DaemonStopper|TcpHostProbe|RulesTrial"
          + "|NodeLossRehearsal|LocalInterfaces)(\\$.*)?";

  private static final String SYSTEM_CALL =
      "java\\.(lang\\.System\\.(nanoTime|currentTimeMillis)|time\\.Instant\\.now(?=\\(\\))"
          + "|time\\.Clock\\.system\\w*|lang\\.Thread\\.(<init>|sleep)|util\\.UUID\\.randomUUID"
          + "|util\\.Random\\.<init>|security\\.SecureRandom\\.<init>"
          + "|util\\.concurrent\\.(Executors\\.new\\w+|ThreadLocalRandom\\.current))\\(.*";

  /** On a machine with two cores, the common pool of Java 25 has one thread, which can be busy. */
  @Test
  void noTaskRunsInTheCommonPool() {
    noClasses()
        .should()
        .callMethodWhere(describe("uses the common pool", ArchitectureTest::usesCommonPool))
        .check(CLASSES);
  }

  private static boolean usesCommonPool(JavaMethodCall call) {
    return call.getTargetOwner().getPackageName().equals("java.util.concurrent")
        && call.getName().matches(".*Async|delayedExecutor")
        && call.getTarget().getRawParameterTypes().stream()
            .noneMatch(type -> type.isEquivalentTo(Executor.class));
  }

  /** The package {@code policy} has the classes that are generated from the rules. */
  @Test
  void everyPackageHasALayer() {
    String[] known =
        Stream.concat(LAYERS.stream(), Stream.of("policy"))
            .map(name -> ownPackage(name + ".."))
            .toArray(String[]::new);
    check(classes().should().resideInAnyPackage(known));
  }

  @Test
  void dependenciesPointOneWay() {
    for (int i = 0; i < LAYERS.size() - 1; i++) {
      String[] above =
          LAYERS.subList(i + 1, LAYERS.size()).stream()
              .map(name -> ownPackage(name + ".."))
              .toArray(String[]::new);
      check(
          noClasses()
              .that()
              .resideInAPackage(ownPackage(LAYERS.get(i) + ".."))
              .should()
              .dependOnClassesThat()
              .resideInAnyPackage(above));
    }
  }

  @Test
  void executionKnowsNoDecisions() {
    check(
        noClasses()
            .that()
            .resideInAnyPackage(
                ownPackage("transport.."),
                ownPackage("raft.."),
                ownPackage("executor.."),
                ownPackage("fencing.."))
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                ownPackage("rules.."),
                ownPackage("scheduler.."),
                ownPackage("explanation.."),
                ownPackage("verification.."))
            .because(
                "deciding and executing are independent; the layers forbid the other direction"));
  }

  /** Class files do not show an import that is unused, or used only for constants or comments. */
  @Test
  void importsPointOneWay() throws IOException {
    Pattern imported = Pattern.compile("(?m)^import (?:static )?dev\\.drover\\.(\\w+).*");
    List<String> upward = new ArrayList<>();
    for (String layer : LAYERS) {
      try (Stream<Path> files = Files.walk(Path.of("src/main/java/dev/drover", layer))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          imported
              .matcher(Files.readString(file))
              .results()
              .filter(line -> LAYERS.indexOf(line.group(1)) > LAYERS.indexOf(layer))
              .forEach(line -> upward.add(file + ": " + line.group()));
        }
      }
    }
    assertThat(upward).isEmpty();
  }

  /** Sub-packages count as packages of their own. */
  @Test
  void packagesDependOnEachOtherInNoCircle() {
    check(slices().matching("dev.drover.(**)").should().beFreeOfCycles());
  }

  @Test
  void onlyRulesKnowsDrools() {
    check(
        noClasses()
            .that(not(resideInAnyPackage(ownPackage("rules.."), ownPackage("policy.."))))
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.drools..", "org.kie..")
            .because("an upgrade of Drools touches one package"));
  }

  @Test
  void onlyFewPackagesParse() {
    check(
        noClasses()
            .that(not(resideInAnyPackage(PARSERS)))
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("com.fasterxml..", "com.ctc..", "javax.xml..", "org.yaml..")
            .because("a format is read and written in one place"));
  }

  @Test
  void decisionsKnowNoFormat() {
    check(
        noClasses()
            .that()
            .resideInAnyPackage(DECIDING)
            .and()
            .haveNameNotMatching(".*\\.DecisionReasons")
            .should()
            .dependOnClassesThat()
            .resideInAPackage(ownPackage("format.."))
            .because("it is the same cluster whether it was written as YAML or as a CIB"));
  }

  @Test
  void onlyTheCommandLineKnowsPicocli() {
    check(
        noClasses()
            .that(not(resideInAPackage(ownPackage("cli.."))))
            .should()
            .dependOnClassesThat()
            .resideInAPackage("picocli.."));
  }

  @Test
  void eachLibraryHasOnePackage() {
    Map<String, String> libraries =
        Map.of(
            "raft",
            "org.apache.ratis..",
            "transport",
            "io.netty..",
            "transport.pki",
            "org.bouncycastle..",
            "executor.systemd",
            "org.freedesktop..",
            "simulator.reader",
            "io.cucumber..",
            "editor",
            "org.eclipse.lsp4j..");
    libraries.forEach((name, library) ->
        check(
            noClasses()
                .that(not(resideInAPackage(ownPackage(name + ".."))))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(library)));
    check(
        noClasses()
            .that(not(resideInAPackage(ownPackage("executor.."))))
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(ProcessBuilder.class, Process.class));
  }

  @Test
  void demoUsesClusterOnlyThroughCommands() {
    check(
        noClasses()
            .that()
            .resideInAPackage(ownPackage("cli.demo.."))
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                ownPackage("daemon.."),
                ownPackage("analysis.."),
                ownPackage("client.."),
                ownPackage("recording.."),
                ownPackage("controller.."),
                ownPackage("protocol.."),
                ownPackage("state.."),
                ownPackage("transport"),
                ownPackage("raft.."))
            .because("it shows what every user can do with the program"));
  }

  @Test
  void decisionsReadNoClockNoFileAndNoDice() {
    check(
        noClasses()
            .that()
            .resideInAnyPackage(PURE)
            .should()
            .callMethod(Instant.class, "now")
            .orShould()
            .callMethod(LocalDateTime.class, "now")
            .orShould()
            .callMethod(Clock.class, "systemUTC")
            .orShould()
            .callMethod(Clock.class, "systemDefaultZone")
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .callMethod(System.class, "getenv")
            .orShould()
            .callMethod(System.class, "getenv", String.class));
    check(
        noClasses()
            .that()
            .resideInAnyPackage(PURE)
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(Thread.class, Random.class, ThreadLocalRandom.class)
            .orShould()
            .dependOnClassesThat()
            .resideInAnyPackage("java.nio.file..", "java.net..")
            .orShould()
            .dependOnClassesThat()
            .haveNameMatching("java\\.io\\.(?!IOException|UncheckedIOException|Serializable).*"));
  }

  /** What the simulated cluster cannot replace would make a seed give different runs. */
  @Test
  void daemonsGetTimeThreadsAndRandomnessFromTheirEnvironment() {
    check(
        noClasses()
            .that()
            .resideInAnyPackage(
                ownPackage("daemon.."),
                ownPackage("analysis.."),
                ownPackage("recording.."),
                ownPackage("devices.."),
                ownPackage("fencing.."),
                ownPackage("raft.replica.."))
            .and()
            .haveNameNotMatching(REAL_MACHINE)
            .should()
            .callCodeUnitWhere(
                describe(
                    "the system's clock, threads or randomness is used",
                    call -> call.getTarget().getFullName().matches(SYSTEM_CALL))));
  }

  @Test
  void onlyTheStateKnowsHowFlagsAreStored() {
    check(
        noClasses()
            .that()
            .resideOutsideOfPackages(
                ownPackage("model.."), ownPackage("state"), ownPackage("format.cib"))
            .should()
            .accessTargetWhere(
                describe(
                    "the stored flags of a node are used",
                    access ->
                        access.getName().equals("flags")
                            && access.getTargetOwner().isAssignableTo(NodeFlags.class)))
            .because("a NodeFlag has the name and the type of each"));
  }

  @Test
  void factsAreValues() {
    check(
        classes()
            .that()
            .resideInAPackage(ownPackage("model.fact.."))
            .and()
            .areTopLevelClasses()
            .and()
            .areNotInterfaces()
            .and()
            .areNotEnums()
            .and()
            .haveSimpleNameNotEndingWith("package-info")
            .should()
            .beRecords()
            .orShould()
            .haveOnlyPrivateConstructors()
            .because("a fact that can change makes a decision depend on the order of rules"));
  }

  /** Fails for a package without classes, because a rename would otherwise disable its rules. */
  private static String ownPackage(String pattern) {
    String name = "dev.drover." + pattern;
    assertThat(CLASSES.stream().anyMatch(resideInAPackage(name)))
        .as("the package `%s` has classes", name)
        .isTrue();
    return name;
  }

  private static void check(ArchRule rule) {
    rule.check(CLASSES);
  }
}
