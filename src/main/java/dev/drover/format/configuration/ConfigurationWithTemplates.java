package dev.drover.format.configuration;

import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import java.util.List;

/**
 * Holds a configuration and the templates of its file, which decisions do not need.
 *
 * @param configuration has primitives into which the templates are merged
 * @param templates all templates, also those that no primitive uses
 */
public record ConfigurationWithTemplates(
    Configuration configuration, List<ResourceConfig> templates) {}
