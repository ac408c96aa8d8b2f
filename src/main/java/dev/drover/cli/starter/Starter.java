package dev.drover.cli.starter;

import java.util.List;

/**
 * Describes the starter for one kind of service.
 *
 * @param clusterTemplate the name of the cluster file's template
 * @param featureTemplate the name of the feature's template, if the service is alone in its file
 * @param preparations what the operator must do before applying the file
 * @param maxDowntime the value of {@code explore --max-downtime} that the unedited file keeps
 */
record Starter(
    String clusterTemplate,
    String featureTemplate,
    ServiceLayout layout,
    TemplateValues values,
    List<String> preparations,
    String maxDowntime) {
  /** The template of a feature that holds wherever the service begins. */
  static final String FEATURE_FOR_ANY_NODE = "any-node";

  /** Creates a starter in which no avoidable outage takes over ten minutes. */
  Starter(
      String clusterTemplate,
      String featureTemplate,
      ServiceLayout layout,
      TemplateValues values,
      List<String> preparations) {
    this(clusterTemplate, featureTemplate, layout, values, preparations, "10min");
  }

  /** Returns a cluster file with this service alone. */
  String fill() {
    return Template.CLUSTER_FILE.fill(clusterTemplate, values);
  }
}
