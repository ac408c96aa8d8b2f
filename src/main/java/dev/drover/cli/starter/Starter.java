package dev.drover.cli.starter;

import java.util.List;

/**
 * Describes the starter for one kind of service.
 *
 * @param clusterTemplate the name of the cluster file's template
 * @param featureTemplate the name of the feature's template
 * @param service the resource that an operator switches over
 * @param preparations what the operator must do before applying the file
 */
record Starter(
    String clusterTemplate,
    String featureTemplate,
    String service,
    TemplateValues values,
    List<String> preparations) {}
