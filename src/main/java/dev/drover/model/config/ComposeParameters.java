package dev.drover.model.config;

import java.util.List;

/** Names the parameters of a Compose project. */
public final class ComposeParameters {
  public static final List<String> NAMES =
      List.of("file", "project", "project_directory", "runtime", "services");

  private ComposeParameters() {}
}
