package dev.drover.daemon.command.check;

import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.problem.ProblemText;
import dev.drover.model.status.IneligibilityAttribute;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Refuses to rename a primitive while nodes are not eligible for it: the marks have its name. */
public final class RenamedPrimaryCheck {
  private RenamedPrimaryCheck() {}

  /** Returns why a configuration must not replace the present one; empty if it may. */
  public static Optional<String> findProblem(Configuration next, Configuration present) {
    for (ResourceConfig removed : primitivesOnlyIn(present, next).toList()) {
      List<String> marked = IneligibilityAttribute.findMarkedNodes(present, removed.id());
      Optional<ResourceConfig> added =
          primitivesOnlyIn(next, present)
              .filter(each -> Objects.equals(each.agent(), removed.agent()))
              .filter(each ->
                  !IneligibilityAttribute.findMarkedNodes(next, each.id()).containsAll(marked))
              .findFirst();
      if (added.isPresent()) {
        return Optional.of(
            "`%s` seems to be renamed to `%s`, but %s not eligible for its promotion, which the new name would not know%nhint: rename it when every node has caught up; if `%2$s` is another service, remove `%1$s` first"
                .formatted(
                    removed.id(), added.get().id(), ProblemText.namesWith(marked, "is", "are")));
      }
    }
    return Optional.empty();
  }

  private static Stream<ResourceConfig> primitivesOnlyIn(Configuration one, Configuration other) {
    Set<String> known = other.allResources().map(ResourceConfig::id).collect(Collectors.toSet());
    return one.allResources().filter(each -> each.agent() != null && !known.contains(each.id()));
  }
}
