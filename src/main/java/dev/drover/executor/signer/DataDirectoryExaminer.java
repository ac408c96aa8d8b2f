package dev.drover.executor.signer;

import dev.drover.executor.container.ProgramLaunch;
import dev.drover.executor.signer.LaunchView.Apart;
import dev.drover.executor.signer.LaunchView.OnMachine;
import dev.drover.executor.signer.LaunchView.Place;
import dev.drover.model.plan.ExaminationResult;
import dev.drover.model.signer.DataDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds out whether a signer that does not run would open the database in its data directory. A
 * defect keeps the signer from the node, so whatever is not certain is only an assumption.
 */
public final class DataDirectoryExaminer {
  private static final ExaminationResult NOT_SHOWN =
      ExaminationResult.assumed("its definition does not show where the client has its database");

  private final DataDirectory directory;

  public DataDirectoryExaminer(DataDirectory directory) {
    this.directory = directory;
  }

  /** Examines the programs that the signer's unit or project runs, and blocks meanwhile. */
  public ExaminationResult examine(List<ProgramLaunch> launches) {
    Path expected = LaunchView.toRealPath(Path.of(directory.path())).orElse(null);
    if (expected == null) {
      // A follower that runs here reports that.
      return ExaminationResult.assumed("%s does not exist".formatted(directory.path()));
    }
    List<Place> shown = new ArrayList<>();
    boolean mayReach = launches.isEmpty();
    for (ProgramLaunch launch : launches) {
      LaunchView view = new LaunchView(launch, expected);
      mayReach |= view.mayReachDataDirectory();
      new ClientSettings(launch, view)
          .findDataDirectory(directory.layout())
          .map(view::locate)
          .ifPresent(shown::add);
    }
    if (shown.stream().anyMatch(place -> isAt(place, expected))) {
      return ExaminationResult.PASSED;
    }
    List<String> others = shown.stream().flatMap(place -> describe(place).stream()).toList();
    if (!others.isEmpty() && others.size() == shown.size()) {
      return ExaminationResult.failed(
          "the signer would have its database in %s, not in %s, so no block there counts"
              .formatted(others.get(0), directory.path()));
    }
    return mayReach
        ? NOT_SHOWN
        : ExaminationResult.failed(
            "no container of the signer mounts %s, so no block there counts"
                .formatted(directory.path()));
  }

  private static boolean isAt(Place place, Path expected) {
    return place instanceof OnMachine shown && FileIdentity.areSame(shown.path(), expected);
  }

  private static Optional<String> describe(Place place) {
    if (place instanceof OnMachine shown) {
      return Optional.of(shown.path().toString());
    }
    return place instanceof Apart apart ? Optional.of(apart.description()) : Optional.empty();
  }
}
