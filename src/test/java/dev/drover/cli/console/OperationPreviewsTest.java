package dev.drover.cli.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.cli.console.OperationPreviews.Applied;
import dev.drover.cli.console.OperationPreviews.Effect;
import dev.drover.cli.console.OperationPreviews.Preview;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OperationPreviewsTest implements OperationPreviews.Cluster {
  private static final Operation MOVE = new Operation(Operation.Kind.MOVE, "web", "n2");

  private final List<Operation> ran = new ArrayList<>();
  private final OperationPreviews previews = new OperationPreviews(this);
  private Effect effect = new Effect("7", "move web", List.of());

  @Override
  public Effect simulate(Operation operation) {
    return effect;
  }

  @Override
  public String run(Operation operation) {
    ran.add(operation);
    return "done";
  }

  @Test
  void runsThePreviewedOperationOnce() throws Exception {
    String id = previews.preview(MOVE).id();
    previews.preview(new Operation(Operation.Kind.DISABLE, "db", null));
    assertThat(ran).isEmpty();
    assertThat(previews.confirm(id)).isEqualTo(new Applied("done"));
    assertThatThrownBy(() -> previews.confirm(id)).hasMessageContaining("already confirmed");
    assertThat(ran).containsExactly(MOVE);
  }

  @Test
  void anotherEffectOrConfigurationNeedsAnotherConfirmation() throws Exception {
    Preview preview = previews.preview(MOVE);
    for (Effect changed :
        List.of(
            new Effect("7", "move web, stop db", List.of()),
            new Effect("8", "move web, stop db", List.of()))) {
      effect = changed;
      preview = (Preview) previews.confirm(preview.id());
      assertThat(preview.effect()).isEqualTo(changed);
      assertThat(ran).isEmpty();
    }
    assertThat(previews.confirm(preview.id())).isEqualTo(new Applied("done"));
  }

  @Test
  void forgetsTheOldestPreview() throws Exception {
    String oldest = previews.preview(MOVE).id();
    for (int i = 0; i < OperationPreviews.MAX_OPEN_PREVIEWS; i++) {
      previews.preview(MOVE);
    }
    assertThatThrownBy(() -> previews.confirm(oldest)).hasMessageContaining("too old");
  }
}
