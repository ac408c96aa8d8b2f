package dev.drover.executor.systemd;

import dev.drover.executor.RequiredFiles;
import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.model.plan.ExaminationResult;
import dev.drover.model.plan.ExaminationResult.Defect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds out whether systemd could start a unit, without starting it. Its methods block. */
public final class UnitExaminer {
  private static final String PROPERTIES =
      "Id,LoadState,ActiveState,Requires,BindsTo,Wants,Where,User,Group,DynamicUser,"
          + UnitRequirements.PROPERTIES
          + ","
          + UnitTrial.PROPERTIES;

  /** Files in these directories come and go with the units that create them. */
  private static final List<String> VOLATILE_DIRECTORIES = List.of("/run", "/var/run", "/dev");

  /** The dependencies that systemd gives most units, which are not worth a second query. */
  private static final Pattern IMPLICIT_UNITS =
      Pattern.compile(".*\\.(slice|device)|(sysinit|network-online)\\.target|-\\.mount");

  private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(5);

  /** The exit code of {@code getent} for an unknown name. */
  private static final int NOT_FOUND = 2;

  private final ProgramRunner programs;

  public UnitExaminer(ProgramRunner programs) {
    this.programs = programs;
  }

  /**
   * Examines a unit, and the inactive units that it requires directly.
   *
   * @param watermarkProgram what each start of a signer's unit must run; null for other units
   */
  public ExaminationResult examine(String name, @Nullable String watermarkProgram) {
    List<UnitRequirements> answer = show(List.of(name));
    if (answer.isEmpty()) {
      return ExaminationResult.failed("systemd gives no answer about `%s`".formatted(name));
    }
    UnitRequirements unit = answer.get(0);
    List<Defect> defects = new ArrayList<>(findDefects(unit));
    // Another resource may provide a missing file. Any other defect decides already.
    ExaminationResult trial =
        defects.stream().noneMatch(defect -> defect.missingFiles().isEmpty())
            ? new UnitTrial(programs, unit).run()
            : ExaminationResult.PASSED;
    defects.addAll(trial.defects());
    if (watermarkProgram != null
        && unit.value("LoadState").equals("loaded")
        && !unit.startsOnlyWith(watermarkProgram)) {
      defects.add(
          Defect.of(
              "the unit `%s` can start without its watermark, because no `ExecStartPre=` that must succeed runs `%s`"
                  .formatted(name, watermarkProgram)));
    }
    List<String> required =
        Stream.concat(unit.words("Requires").stream(), unit.words("BindsTo").stream()).toList();
    List<String> provided = new ArrayList<>(VOLATILE_DIRECTORIES);
    unit.bindTargets().forEach(provided::add);
    for (UnitRequirements other :
        show(
            Stream.concat(required.stream(), unit.words("Wants").stream())
                .filter(IMPLICIT_UNITS.asMatchPredicate().negate())
                .toList())) {
      if (!other.value("ActiveState").equals("active")) {
        provided.addAll(other.words("Where"));
        other.bindTargets().forEach(provided::add);
        // Such a unit may fetch or decrypt the file that it names.
        defects.removeIf(defect -> defect.missingPaths().stream().anyMatch(other::hasArgument));
        // systemd may skip a unit with a condition, which satisfies Requires=.
        if (required.contains(other.value("Id")) && !other.hasCondition()) {
          defects.addAll(findDefects(other));
        }
      }
    }
    defects.removeIf(defect ->
        defect.missingPaths().stream()
            .map(Path::of)
            .anyMatch(path -> provided.stream().anyMatch(path::startsWith)));
    return new ExaminationResult(
        defects.stream().distinct().toList(),
        unit.hasOwnRoot() ? "its programs are in a root directory of its own" : trial.assumption(),
        false);
  }

  private List<UnitRequirements> show(List<String> units) {
    CompletableFuture<Optional<String>> answer = new CompletableFuture<>();
    UnitDefinitions.show(
        programs,
        UnitDefinitions.select(units, UnitDefinitions.MAX_UNITS),
        PROPERTIES,
        answer::complete);
    return Stream.of(answer.join().orElse("").split("\n\n", -1))
        .map(UnitDefinitions::readProperties)
        .filter(properties -> properties.containsKey("LoadState"))
        .map(UnitRequirements::new)
        .toList();
  }

  private List<Defect> findDefects(UnitRequirements unit) {
    String name = unit.value("Id");
    return switch (unit.value("LoadState")) {
      case "loaded" ->
          Stream.of(
                  unit.findDefects(),
                  examineAccount(unit, "User", "passwd"),
                  examineAccount(unit, "Group", "group"))
              .flatMap(List::stream)
              .toList();
      case "masked" -> List.of(Defect.of("the unit `%s` is masked".formatted(name)));
      case "not-found" ->
          List.of(
              new Defect(
                  "the unit `%s` does not exist".formatted(name),
                  List.of(RequiredFiles.missingAt(List.of(Path.of("/etc/systemd/system", name)))),
                  false));
      default ->
          List.of(
              Defect.of(
                  "systemd cannot load the unit `%s` (%s)"
                      .formatted(name, unit.value("LoadState"))));
    };
  }

  private List<Defect> examineAccount(UnitRequirements unit, String property, String database) {
    String name = unit.value(property);
    if (name.matches("\\d*|root") || unit.value("DynamicUser").equals("yes")) {
      return List.of();
    }
    Program lookup = Program.of(List.of("/usr/bin/getent", database, "--", name), LOOKUP_TIMEOUT);
    return programs.resultOf(lookup).join().exitCode() == NOT_FOUND
        ? List.of(
            Defect.of(
                "the %s `%s` does not exist".formatted(property.toLowerCase(Locale.ROOT), name)))
        : List.of();
  }
}
