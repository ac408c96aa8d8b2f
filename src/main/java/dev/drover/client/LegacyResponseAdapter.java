package dev.drover.client;

import dev.drover.format.report.ClusterStatusReport.Part;
import dev.drover.format.report.MonitoringStatusXml;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.OperatorRequest.ChangeLocation;
import dev.drover.protocol.OperatorRequest.PreviewConfiguration;
import dev.drover.protocol.OperatorRequest.ShowConfiguration;
import dev.drover.protocol.OperatorRequest.ShowConfigurationIndex;
import dev.drover.protocol.OperatorRequest.ShowStatus;
import dev.drover.protocol.ResponseData;
import dev.drover.protocol.ResponseData.ChangePreview;
import dev.drover.protocol.ResponseData.CommittedChange;
import dev.drover.protocol.ResponseData.ConfigurationState;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recovers the {@link ResponseData} from the text of a response that a member of an older release
 * has sent or forwarded. No other class of the client reads texts meant for people. The texts here
 * are those of the older releases, so they never change.
 */
public final class LegacyResponseAdapter {
  /** Sends a request, and returns the response as it arrives. */
  @FunctionalInterface
  public interface Sender {
    CommandResponse send(OperatorRequest request) throws IOException;
  }

  private static final Pattern UNKNOWN_COMMAND =
      Pattern.compile("unknown command `.*|`.*` is not known here");
  private static final Pattern COMMITTED = Pattern.compile("(?s)(\\d{1,18})(?:\\n(.*))?");
  private static final String NO_ACTIONS = "Nothing that runs would change.";
  private static final String SUMMARY = "Transition Summary:";
  private static final Pattern HARMLESS_ACTION =
      Pattern.compile(" +\\* (?:Start|Reload|Promote|Shutdown) .*");
  private static final Pattern BLOCKED_START =
      Pattern.compile(" +\\* Start .*(?:  blocked|\\(blocked\\))");
  private static final Pattern DISTURBING_ACTION =
      Pattern.compile(
          " +\\* (?:Fence \\(\\S+\\)|Stop|Move|Migrate|Recover|Restart|Demote|Re-promote) +(\\S+) .*");
  private static final Pattern OVERRIDE_COMMENT =
      Pattern.compile(
          "(?s)(?:# Beside this file, by commands:(?:\\n# - [^\\n]*)*+\\s*"
              + "|<!-- Beside this file, by commands:.*?-->\\s*)+$");
  private static final Pattern OVERRIDE =
      Pattern.compile(
          "(?m)^(?:# -)? +(?:the option `(?<option>.+?)` is `|`(?<name>.+?)` of (?<target>\\S+) is `"
              + "|(?<located>\\S+) (?:\\(\\w+\\) )?(?:is moved|is banned|has a score))");

  private LegacyResponseAdapter() {}

  /** Sends a request, and returns the response as a leader of this release would give it. */
  public static CommandResponse exchange(OperatorRequest request, Sender sender)
      throws IOException {
    CommandResponse response = sender.send(request);
    if (response.data() != null) {
      return response;
    }
    if (!response.succeeded()) {
      return UNKNOWN_COMMAND.matcher(response.text()).matches()
          ? response.withData(ResponseData.UNKNOWN_COMMAND)
          : response;
    }
    if (request instanceof ShowConfiguration) {
      return readConfiguration(sender);
    }
    if (request instanceof ShowStatus status) {
      return adaptStatus(status, response);
    }
    if (request instanceof PreviewConfiguration
        || (request instanceof ChangeLocation location && location.isSimulation())) {
      return adaptPreview(response);
    }
    Matcher committed = COMMITTED.matcher(response.text());
    return committed.matches()
        ? new CommittedChange(
                Long.parseLong(committed.group(1)),
                Objects.requireNonNullElse(committed.group(2), ""))
            .toResponse()
        : response;
  }

  /** Reads the index first: if the configuration changes in between, replacing it is rejected. */
  private static CommandResponse readConfiguration(Sender sender) throws IOException {
    CommandResponse index = sender.send(new ShowConfigurationIndex());
    CommandResponse shown = index.succeeded() ? sender.send(new ShowConfiguration()) : index;
    if (!shown.succeeded()) {
      return shown;
    }
    Matcher found = OVERRIDE_COMMENT.matcher(shown.text());
    String comment = found.find() ? found.group() : "";
    List<ConfigurationOverride> overrides = new ArrayList<>();
    for (Matcher line = OVERRIDE.matcher(comment); line.find(); ) {
      if (line.group("option") != null) {
        overrides.add(
            new ConfigurationOverride(Kind.CLUSTER_OPTION, "", line.group("option"), null));
      } else if (line.group("located") != null) {
        overrides.add(new ConfigurationOverride(Kind.LOCATION, line.group("located"), "", null));
      } else {
        // The text does not say whether the target is a node or a resource.
        for (Kind kind : List.of(Kind.NODE_ATTRIBUTE, Kind.RESOURCE_OPTION)) {
          overrides.add(
              new ConfigurationOverride(kind, line.group("target"), line.group("name"), null));
        }
      }
    }
    return new ConfigurationState(Long.parseLong(index.text()), comment.length(), overrides)
        .toResponse(shown.text());
  }

  /** Adds no preview unless the summary and each of its lines are recognized. */
  private static CommandResponse adaptPreview(CommandResponse response) {
    List<String> lines = response.text().lines().toList();
    if (lines.isEmpty() || !List.of(NO_ACTIONS, SUMMARY).contains(lines.get(0))) {
      return response;
    }
    List<String> disturbed = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    boolean isInSummary = true;
    boolean hasActions = false;
    for (String line : lines.subList(1, lines.size())) {
      isInSummary &= line.startsWith(" ");
      hasActions |= isInSummary && !BLOCKED_START.matcher(line).matches();
      Matcher disturbing = DISTURBING_ACTION.matcher(line);
      if (!isInSummary) {
        warnings.add(line);
      } else if (disturbing.matches()) {
        disturbed.add(disturbing.group(1));
      } else if (!HARMLESS_ACTION.matcher(line).matches()) {
        return response;
      }
    }
    warnings.removeIf(String::isBlank);
    return new ChangePreview(hasActions, disturbed.stream().distinct().toList(), warnings)
        .toResponse(response.text());
  }

  /** Older leaders ignore the arguments that they do not know, and send the whole status. */
  private static CommandResponse adaptStatus(ShowStatus request, CommandResponse response) {
    String text = response.text();
    if (request.showsOnlyProblems()
        && !text.startsWith("Nothing is wrong.")
        && !text.contains("\"problems\"")) {
      return CommandResponse.unavailable(
          "the leader runs an older release, which does not know `--check`%nhint: upgrade it first, or omit `--check`"
              .formatted());
    }
    if (request.isXml() && !MonitoringStatusXml.isFormatOf(text)) {
      return CommandResponse.unavailable(
          "the leader runs an older release, which cannot write the status as XML\nhint: upgrade it first, or use `--output-as=json`");
    }
    Part part = request.part();
    if (part == null) {
      return response;
    }
    List<String> titles =
        switch (part) {
          case QUORUM -> List.of("Cluster Summary:", "Daemon Status:");
          case FENCING -> List.of("Pending Fencing Actions:", "Fencing History:");
          case RESOURCES -> List.of("Full List of Resources:");
        };
    StringBuilder selected = new StringBuilder();
    boolean isSelected = false;
    for (String line : text.lines().toList()) {
      isSelected = line.startsWith(" ") ? isSelected : titles.contains(line);
      if (isSelected) {
        selected.append(line.startsWith(" ") ? "" : "\n").append(line).append('\n');
      }
    }
    return response.withText(selected.toString().stripLeading());
  }
}
