package dev.drover.cli.configuration;

import dev.drover.cli.configuration.ConfigurationStore.ConfigurationText;
import dev.drover.cli.configuration.edit.ClusterDocument;
import dev.drover.cli.configuration.edit.ConfigurationEdit;
import dev.drover.controller.protocol.ClusterMessage.CommandResponse;
import dev.drover.controller.state.ConfigurationOverride;
import dev.drover.daemon.command.check.OperatingSettings;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.format.yaml.YamlEditor;
import dev.drover.model.config.Configuration;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Applies an edit to the configuration of a file or cluster. */
final class ConfigurationChange {
  /**
   * How to apply an edit.
   *
   * @param isSimulation whether to change nothing
   * @param isSafe whether to reject a change that stops or moves other resources
   * @param showsEffect whether to find out what the cluster would do
   */
  record Mode(boolean isSimulation, boolean isSafe, boolean showsEffect) {
    static final Mode PLAIN = new Mode(false, false, false);

    /** Must precede the report that nothing changes. */
    void confirmUnchanged(ConfigurationStore store) throws IOException {
      if (!isSimulation) {
        store.requireCurrent();
      }
    }
  }

  /**
   * The outcome of a change.
   *
   * @param exitCode 0 if the change succeeded, or is possible
   * @param isApplied whether the configuration was replaced
   * @param message the result in one line, or why the change was rejected
   * @param effect what the cluster does because of the change; empty if unknown
   * @param notes what the user should know in addition
   * @param subjects the resources that the command names, with their members
   * @param configuration the configuration after the change
   */
  record Result(
      int exitCode,
      boolean isApplied,
      String message,
      String effect,
      List<String> notes,
      Set<String> subjects,
      ConfigurationText configuration) {}

  private record EditedText(
      ConfigurationText configuration, ClusterDocument document, boolean isForAdministrators) {}

  static final String SIMULATED = "nothing was changed: this is a simulation";

  static final String UNCHANGED = "nothing to change";

  private static final int MAX_ATTEMPTS = 5;

  private final ConfigurationStore store;
  private final Mode mode;

  ConfigurationChange(ConfigurationStore store, Mode mode) {
    this.store = store;
    this.mode = mode;
  }

  /** Applies an edit. Starts again if the configuration changes concurrently. */
  Result run(ConfigurationEdit edit) throws IOException, InputException {
    return repeat(before -> edit(before, edit));
  }

  /** Computes a whole text from the present one. */
  @FunctionalInterface
  interface Replacement {
    ConfigurationText of(ConfigurationText present, List<String> notes)
        throws IOException, InputException;
  }

  /** Replaces the whole text. Starts again if the configuration changes concurrently. */
  Result replace(Replacement replacement) throws IOException, InputException {
    return repeat(
        before -> {
          List<String> notes = new ArrayList<>();
          ConfigurationText after = replacement.of(before, notes);
          ClusterDocument document = after.toDocument();
          notes.forEach(document::addNote);
          return new EditedText(after, document, true);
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
    List<ConfigurationOverride> overrides =
        store.findOverrides(edited.document.replacedOverrides());
    boolean isTextChanged = !after.text().equals(before.text());
    if (!isTextChanged && overrides.isEmpty()) {
      mode.confirmUnchanged(store);
      return result(CommandResponse.ok(UNCHANGED), false, "", edited);
    }
    String effect = "";
    if (mode.showsEffect || mode.isSimulation || mode.isSafe) {
      boolean isForAdministrators = edited.isForAdministrators && !mode.isSimulation;
      CommandResponse preview = store.preview(after, overrides, isForAdministrators);
      boolean isUnknown = preview.result().isUnknownCommand();
      if (isUnknown && !mode.isSafe) {
        preview = store.preview(after);
      }
      if (mode.isSafe && (preview.succeeded() || isUnknown)) {
        preview = store.checkSafety(after, preview, edited.document.subjects()).orElse(preview);
      }
      if (!preview.succeeded()) {
        return result(preview, false, "", edited);
      }
      effect = preview.text().stripTrailing();
    }
    if (mode.isSimulation) {
      return result(CommandResponse.ok(SIMULATED), false, effect, edited);
    }
    CommandResponse response =
        isTextChanged
            ? store.replace(after)
            : CommandResponse.ok("removed the override of this value");
    if (response.exitCode() == 0) {
      store.removeOverrides(overrides);
    }
    return result(response, true, effect, edited);
  }

  private static Result result(
      CommandResponse response, boolean isReplacement, String effect, EditedText edited) {
    return new Result(
        response.exitCode(),
        isReplacement && response.exitCode() == 0,
        response.text(),
        effect,
        edited.document.notes(),
        edited.document.subjects(),
        edited.configuration);
  }

  private static EditedText edit(ConfigurationText before, ConfigurationEdit edit)
      throws IOException, InputException {
    // Problems of the old text are reported with their positions in it.
    Configuration former = before.readState().configuration();
    ClusterDocument[] document = new ClusterDocument[1];
    YamlEditor.Change change =
        root -> {
          document[0] = new ClusterDocument(before.name(), root);
          document[0].setStored(former, before.isCib());
          edit.apply(document[0]);
          return document[0].root();
        };
    String text =
        before.isCib()
            ? CibConversion.edit(
                before,
                change,
                note -> document[0].addNote(note),
                () -> document[0].unknownOptions())
            : YamlEditor.edit(before.text(), before.name(), change);
    ConfigurationText after = new ConfigurationText(before.name(), text);
    return new EditedText(
        after,
        document[0],
        !OperatingSettings.isOnlyDifference(former, checkEdited(before, after)));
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
