package dev.drover.change;

import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.change.edit.ClusterDocument;
import dev.drover.change.edit.ConfigurationEdit;
import dev.drover.change.edit.StopOverrides;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.config.Configuration;
import dev.drover.model.plan.DefeatedRequest;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.ForecastScope;
import dev.drover.protocol.ForecastSummary;
import dev.drover.protocol.ResponseData.ChangePreview;
import dev.drover.state.ConfigurationOverride;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Applies an edit to the configuration of a file or cluster. */
public final class ConfigurationChange {
  static final String SIMULATED = "nothing was changed: this is a simulation";

  public static final String UNCHANGED = "nothing to change";

  private static final int MAX_ATTEMPTS = 5;

  private final ConfigurationStore store;
  private final Mode mode;
  private final ForecastScope scope;

  public ConfigurationChange(ConfigurationStore store, Mode mode) {
    this(store, mode, ForecastScope.FULL);
  }

  public ConfigurationChange(ConfigurationStore store, Mode mode, ForecastScope scope) {
    this.scope = scope;
    this.store = store;
    this.mode = mode;
  }

  /**
   * How to apply an edit.
   *
   * @param isSimulation whether to change nothing
   * @param isSafe whether to reject a change that stops or moves other resources
   * @param showsEffect whether to find out what the cluster would do
   */
  public record Mode(
      boolean isSimulation, boolean isSafe, boolean showsEffect, OutageLimit outages) {
    public static final Mode PLAIN = new Mode(false, false, false);

    public Mode(boolean isSimulation, boolean isSafe, boolean showsEffect) {
      this(isSimulation, isSafe, showsEffect, OutageLimit.NONE);
    }

    /** Whether the forecast can reject the change. */
    boolean isGuarded() {
      return isSafe || outages.isRequested();
    }

    boolean needsPreview() {
      return showsEffect || isSimulation || isGuarded();
    }

    Mode withEffect() {
      return new Mode(isSimulation, isSafe, true, outages);
    }

    /** Returns the option that a rejection names. */
    String guardOption() {
      return isSafe ? "--safe" : "--no-outage";
    }
  }

  /** Lists how a change can end. */
  public enum Status {
    /** The change was made. */
    APPLIED,
    /** The change is possible, but was only simulated. */
    SIMULATED,
    /** There was nothing to change. */
    UNCHANGED,
    /** The change was rejected, or the cluster did not confirm it. */
    FAILED
  }

  /**
   * The outcome of a change.
   *
   * @param exitCode 0 if the change succeeded, or is possible
   * @param message the result in one line, or why the change was rejected
   * @param effect what the cluster does because of the change; empty if unknown
   * @param preview the same for programs; null if unknown
   * @param notes what the user should know in addition
   * @param subjects the resources that the command names, with their members
   * @param configuration the configuration after the change
   */
  public record Result(
      int exitCode,
      Status status,
      String message,
      String effect,
      @Nullable ChangePreview preview,
      List<String> notes,
      Set<String> subjects,
      ConfigurationText configuration) {
    /** Returns whether the configuration was replaced. */
    public boolean isApplied() {
      return status == Status.APPLIED;
    }

    /** Returns whether something was changed, or would be without the simulation. */
    public boolean isChange() {
      return status == Status.APPLIED || status == Status.SIMULATED;
    }

    /**
     * Returns whether this change makes a defeated request. If its preview has ended too early to
     * show that, each request about its subjects counts.
     */
    public boolean hasMade(DefeatedRequest request) {
      return isChange()
          && !request.isSigning()
          && preview != null
          && (request.isAmong(preview.defeated())
              || (isIncomplete(preview) && request.concerns(subjects)));
    }

    private static boolean isIncomplete(ChangePreview preview) {
      return preview.forecast() != null && preview.forecast().uncertainty() != null;
    }

    /** Returns whether a signer waits that the change names, or any if it names no resource. */
    public boolean awaitsSigner(DefeatedRequest request) {
      return request.isSigning() && (subjects.isEmpty() || request.concerns(subjects));
    }

    /** Adds warnings, or hints to a failure, whose notes people do not see. */
    private Result withRemarks(List<String> remarks) {
      StringBuilder text = new StringBuilder(message);
      List<String> allNotes = new ArrayList<>(notes);
      for (String remark : remarks) {
        if (status == Status.FAILED) {
          text.append("\nhint: ").append(remark);
        } else {
          allNotes.add("warning: " + remark);
        }
      }
      return new Result(
          exitCode, status, text.toString(), effect, preview, allNotes, subjects, configuration);
    }

    Result with(Set<String> resources, ConfigurationText after) {
      return new Result(exitCode, status, message, effect, preview, notes, resources, after);
    }
  }

  /** The parts of a {@link Result} that are known before the change is tried. */
  record Target(
      ConfigurationText configuration, Set<String> subjects, List<String> notes, Origin origin) {
    Target(ConfigurationText configuration, Set<String> subjects, List<String> notes) {
      this(configuration, subjects, notes, Origin.COMMAND);
    }

    private Result toResult(CommandResponse response, Status status, CommandResponse preview) {
      return new Result(
          response.exitCode(),
          status,
          FailedCommandException.describe(response),
          preview.succeeded() ? preview.text().stripTrailing() : "",
          preview.result().preview(),
          notes,
          subjects,
          configuration);
    }
  }

  /** Lists where a new text can come from. */
  enum Origin {
    /** A command names what it changes. */
    COMMAND,
    /** A file may omit a service by mistake. */
    FILE,
    /** A cluster has run with the text of a backup, and no harm holds its restore up. */
    BACKUP
  }

  /** Previews or commits a change. */
  interface Step {
    CommandResponse run() throws IOException, InputException;
  }

  /**
   * The outcome of an edit.
   *
   * @param overrideChanges the overrides that it ends, and the stops that it makes
   */
  private record EditedText(
      ConfigurationText configuration,
      ClusterDocument document,
      boolean isForAdministrators,
      List<ConfigurationOverride> overrideChanges,
      Origin origin) {}

  /** Applies an edit. Starts again if the configuration changes concurrently. */
  public Result run(ConfigurationEdit edit) throws IOException, InputException {
    try {
      return repeat(before -> edit(before, edit));
    } catch (InputException invalid) {
      throw store instanceof ClusterStore ? invalid.withSource("the configuration") : invalid;
    }
  }

  /** Computes a whole text from the present one. */
  @FunctionalInterface
  public interface Replacement {
    ConfigurationText of(ConfigurationText present, List<String> notes)
        throws IOException, InputException;
  }

  /** Replaces the whole text. Starts again if the configuration changes concurrently. */
  public Result replace(Replacement replacement) throws IOException, InputException {
    return repeat(before -> {
      List<String> notes = new ArrayList<>();
      ConfigurationText after = replacement.of(before, notes);
      ClusterDocument document = after.toDocument();
      notes.forEach(document::addNote);
      List<ConfigurationOverride> removals =
          store instanceof ClusterStore cluster && !after.equals(before)
              ? cluster.compareStops(after, List.of()).removalsOfOpposites()
              : List.of();
      return new EditedText(after, document, true, removals, Origin.FILE);
    });
  }

  private interface Attempt {
    EditedText edit(ConfigurationText before) throws IOException, InputException;
  }

  private Result repeat(Attempt change) throws IOException, InputException {
    for (int attempt = 1; ; attempt++) {
      ConfigurationText before = store.read();
      EditedText edited = change.edit(before);
      Result result = apply(before, edited);
      boolean mayBeApplied =
          result.exitCode() == 0 || result.exitCode() == CommandResponse.UNAVAILABLE;
      if (mayBeApplied || attempt == MAX_ATTEMPTS || !store.isOutdated()) {
        return result;
      }
    }
  }

  private Result apply(ConfigurationText before, EditedText edited)
      throws IOException, InputException {
    ConfigurationText after = edited.configuration;
    Target target =
        new Target(after, edited.document.subjects(), edited.document.notes(), edited.origin);
    Optional<CommandResponse> undoneStop = store.checkStops(after, edited.overrideChanges);
    if (undoneStop.isPresent()) {
      return rejected(target, undoneStop.get());
    }
    List<ConfigurationOverride> overrides = store.findEffective(edited.overrideChanges);
    if (after.text().equals(before.text()) && overrides.isEmpty()) {
      return unchanged(target);
    }
    Step preview =
        () -> store.preview(after, overrides, edited.isForAdministrators && !mode.isSimulation);
    return carryOut(target, preview, () -> store.replace(after, overrides));
  }

  /** Reports that nothing changes, once the store has confirmed that what was read is current. */
  Result unchanged(Target target) throws IOException {
    return unchanged(target, CommandResponse.ok(""));
  }

  private Result unchanged(Target target, CommandResponse effect) throws IOException {
    if (!mode.isSimulation) {
      store.requireCurrent();
    }
    return target.toResult(CommandResponse.ok(UNCHANGED), Status.UNCHANGED, effect);
  }

  /** Reports that a change was rejected before its preview. */
  Result rejected(Target target, CommandResponse rejection) {
    return target.toResult(rejection, Status.FAILED, CommandResponse.ok(""));
  }

  /**
   * Previews a change of the text or of overrides, judges it, and commits it, as the mode says.
   *
   * @param commit null if there is nothing to store
   */
  Result carryOut(Target target, Step preview, @Nullable Step commit)
      throws IOException, InputException {
    List<String> unknown = store.describeUnknownExemptions(mode.outages().exempt());
    for (int attempt = 1; ; attempt++) {
      try {
        return judgeAndCommit(target, preview, commit).withRemarks(unknown);
      } catch (OutdatedForecastException outdated) {
        if (attempt == ForecastRetry.MAX_ATTEMPTS) {
          return rejected(target, CommandResponse.rejected(String.valueOf(outdated.getMessage())));
        }
      }
    }
  }

  private Result judgeAndCommit(Target target, Step preview, @Nullable Step commit)
      throws IOException, InputException {
    boolean needsForecast = mode.isSimulation || mode.isGuarded();
    boolean needsPreview = mode.needsPreview();
    store.setForecastScope(needsForecast ? scope : ForecastScope.BRIEF);
    CommandResponse effect = needsPreview ? preview.run() : CommandResponse.ok("");
    CommandResponse verdict = effect;
    if (mode.isGuarded() && effect.succeeded()) {
      verdict =
          new ForecastJudge(mode, target.subjects)
              .judge(effect.result().preview(), store.findUnpredictable(target.subjects))
              .orElse(effect);
    }
    if (needsPreview && (verdict.succeeded() || KnownHarms.isDanger(verdict))) {
      ChangedChecks checks = store.tryChangedChecks(target.configuration);
      if (verdict.succeeded()) {
        effect = checks.addTo(effect);
      }
      if (mode.isGuarded() && verdict.succeeded() && (store.isForced() || !checks.isLate())) {
        verdict = checks.findRejection(mode.guardOption()).orElse(verdict);
      }
      if (target.origin != Origin.BACKUP && !store.isForced()) {
        verdict = KnownHarms.judge(verdict, findOmittedServices(target), checks);
      }
    }
    if (!verdict.succeeded()) {
      return target.toResult(verdict, Status.FAILED, effect);
    } else if (commit == null) {
      return unchanged(target, effect);
    } else if (mode.isSimulation) {
      return target.toResult(CommandResponse.ok(SIMULATED), Status.SIMULATED, effect);
    }
    if (mode.isGuarded()) {
      ForecastSummary.in(effect).map(ForecastSummary::basis).ifPresent(store::requireBasis);
    }
    CommandResponse response = commit.run();
    return target.toResult(response, response.succeeded() ? Status.APPLIED : Status.FAILED, effect);
  }

  private Optional<String> findOmittedServices(Target target) throws IOException, InputException {
    return target.origin == Origin.FILE
        ? store.findOmittedServices(target.configuration, mode.outages().exempt())
        : Optional.empty();
  }

  /**
   * Edits a text. In a cluster, each stop of the edit becomes an override. If the edit changes
   * anything else, the text gets the stops too, so that no resource can start in between.
   */
  private EditedText edit(ConfigurationText before, ConfigurationEdit edit)
      throws IOException, InputException {
    // Problems of the old text are reported with their positions in it.
    Configuration former = before.readState().configuration();
    Optional<List<ConfigurationOverride>> present = store.stopOverrides();
    TextEdit whole =
        TextEdit.run(before, former, edit, new StopOverrides(present.orElse(List.of()), false));
    Configuration edited = checkEdited(before, whole.text());
    ConfigurationText after = whole.text();
    if (present.isPresent() && !whole.document().stops().requested().isEmpty()) {
      TextEdit rest = TextEdit.run(before, former, edit, new StopOverrides(present.get(), true));
      after = rest.text().equals(before) ? before : after;
    }
    return new EditedText(
        after,
        whole.document(),
        !OperatingSettings.isOnlyDifference(former, edited),
        whole.overrideChanges(former, edited),
        Origin.COMMAND);
  }

  /** Reads an edited text. Its problems have no positions, because nobody sees that text. */
  private static Configuration checkEdited(ConfigurationText before, ConfigurationText edited)
      throws IOException, InputException {
    try {
      Configuration configuration = edited.readState().configuration();
      if (!edited.isCib()) {
        ClusterFileReader.rejectNewMistakes(before.text(), edited.text(), edited.name());
      }
      return configuration;
    } catch (InputException invalid) {
      throw invalid.withoutPositions();
    }
  }
}
