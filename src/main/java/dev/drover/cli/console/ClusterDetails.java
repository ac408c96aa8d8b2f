package dev.drover.cli.console;

import static java.util.stream.Collectors.joining;

import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.change.edit.ClusterDocument;
import dev.drover.change.edit.ConstraintKind;
import dev.drover.change.edit.ResourceTree;
import dev.drover.cli.configuration.ConfigurationListing;
import dev.drover.cli.console.Route.Parameters;
import dev.drover.cli.status.EventSelection.ReceivedEvent;
import dev.drover.format.InputException;
import dev.drover.format.yaml.YamlNode;
import dev.drover.model.config.Secrets;
import dev.drover.protocol.OperatorRequest.ShowAttributes;
import dev.drover.protocol.OperatorRequest.ShowEvents;
import dev.drover.protocol.OperatorRequest.ShowMaskedConfiguration;
import dev.drover.transport.http.HttpServer.Response;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Answers the queries about what the status does not contain. */
final class ClusterDetails {

  private final ClusterConnection connection;

  ClusterDetails(ClusterConnection connection) {
    this.connection = connection;
  }

  Response showEvents(Parameters unused) throws IOException {
    var events = ReceivedEvent.allIn(connection.send(new ShowEvents(0, true)));
    return Route.json(events.stream().map(ReceivedEvent::toJson).collect(joining(",", "[", "]")));
  }

  Response showNode(Parameters parameters) throws IOException {
    String lines = connection.query(new ShowAttributes(parameters.require("subject")));
    return Route.object(json -> json.writeText("Attributes", Secrets.NONE.maskText(lines)));
  }

  /** Masks secrets for every role, because others may see the screen. */
  Response showResource(Parameters parameters) throws IOException, InputException {
    String text = connection.query(new ShowMaskedConfiguration());
    ClusterDocument document = new ConfigurationText("the configuration", text).toDocument();
    List<YamlNode> resource = List.of(document.resource(parameters.require("subject")));
    Set<String> ids = new HashSet<>();
    ResourceTree.names(resource).forEach(name -> ids.addAll(document.constraintsNaming(name)));
    String constraints =
        ConfigurationListing.constraints(document, List.of(ConstraintKind.values()), ids::contains);
    return Route.object(json -> {
      json.writeText("Parameters and options", ConfigurationListing.details(resource));
      json.writeText("Constraints", ids.isEmpty() ? "" : constraints);
    });
  }
}
