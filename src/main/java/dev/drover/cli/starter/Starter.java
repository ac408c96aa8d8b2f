package dev.drover.cli.starter;

import java.util.List;

/**
 * Describes the starter for one kind of service.
 *
 * @param clusterTemplate the name of the cluster file's template
 * @param featureTemplate the name of the feature's template
 * @param service the resource that an operator switches over
 * @param preparations what the operator must do before applying the file
 * @param maxDowntime the value of {@code explore --max-downtime} that the unedited file keeps
 */
record Starter(
    String clusterTemplate,
    String featureTemplate,
    String service,
    TemplateValues values,
    List<String> preparations,
    String maxDowntime) {
  /** Creates a starter in which no avoidable outage takes over ten minutes. */
  Starter(
      String clusterTemplate,
      String featureTemplate,
      String service,
      TemplateValues values,
      List<String> preparations) {
    this(clusterTemplate, featureTemplate, service, values, preparations, "10min");
  }
}
