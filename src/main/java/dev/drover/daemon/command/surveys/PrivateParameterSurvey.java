package dev.drover.daemon.command.surveys;

import dev.drover.format.xml.PrivateParameters;
import dev.drover.model.config.Configuration;
import java.util.function.Consumer;

/** Asks the reachable nodes which parameters of agents are private. On the event loop only. */
public final class PrivateParameterSurvey {
  private final NodeSurvey survey;

  /** Is collected again after each new configuration, because agents may have changed. */
  private PrivateParameters privateParameters = new PrivateParameters();

  public PrivateParameterSurvey(NodeSurvey survey) {
    this.survey = survey;
  }

  public void forget() {
    privateParameters = new PrivateParameters();
  }

  /** Asks the nodes which parameters of a configuration are private. */
  public void findPrivate(
      Configuration configuration, String requestedBy, Consumer<PrivateParameters> onFound) {
    PrivateParameters known = privateParameters;
    ObservationSurvey questions = new ObservationSurvey(survey.answeringNodes(configuration));
    questions.askAboutMetadata(known.findUnknownAgents(configuration));
    survey.ask(
        questions.questions(),
        requestedBy,
        responses -> {
          responses.forEach(
              (asked, answer) -> known.add(ObservationSurvey.agentOf(asked), answer.text()));
          onFound.accept(known);
        });
  }
}
