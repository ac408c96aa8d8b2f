package dev.drover.cli.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.change.FailedCommandException;
import dev.drover.cli.console.OperationPreviews.Applied;
import dev.drover.cli.console.OperationPreviews.Effect;
import dev.drover.cli.console.OperationPreviews.Preview;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class OperationPreviewsTest implements OperationPreviews.Cluster {
  private static final Operation MOVE = new Operation(Operation.Kind.MOVE, "web", "n2");

  private final List<Operation> ran = new ArrayList<>();
  private final OperationPreviews previews = new OperationPreviews(this);
  private Effect effect = new Effect("7", List.of(), "move web", List.of());
  private @Nullable IOException simulationFailure;
  private @Nullable IOException runFailure;

  @Override
  public Effect simulate(Operation operation) throws IOException {
    if (simulationFailure != null) {
      throw simulationFailure;
    }
    return effect;
  }

  @Override
  public String run(Operation operation) throws IOException {
    ran.add(operation);
    if (runFailure != null) {
      throw runFailure;
    }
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
            new Effect("7", List.of(), "move web, stop db", List.of()),
            new Effect("8", List.of(), "move web, stop db", List.of()))) {
      effect = changed;
      preview = (Preview) previews.confirm(preview.id());
      assertThat(preview.effect()).isEqualTo(changed);
      assertThat(ran).isEmpty();
    }
    assertThat(previews.confirm(preview.id())).isEqualTo(new Applied("done"));
  }

  @Test
  void silenceBeforeTheChangeSaysThatNothingWasChanged() throws Exception {
    String id = previews.preview(MOVE).id();
    simulationFailure = new IOException("n1 did not respond");
    assertThatThrownBy(() -> previews.confirm(id))
        .hasMessage("nothing was changed: n1 did not respond");
    assertThat(ran).isEmpty();
  }

  @Test
  void unconfirmedChangeSaysHowToFindOut() throws Exception {
    for (IOException failure :
        List.of(
            new IOException("n1 did not respond"),
            new FailedCommandException(CommandResponse.unavailable("n1 did not respond")))) {
      String id = previews.preview(MOVE).id();
      runFailure = failure;
      assertThatThrownBy(() -> previews.confirm(id))
          .hasMessageStartingWith("the change may have been made")
          .hasMessageContainingAll("n1 did not respond", "look for the change under Events");
    }
  }

  @Test
  void rejectionKeepsItsText() throws Exception {
    String id = previews.preview(MOVE).id();
    runFailure = new FailedCommandException("n2 is unknown");
    assertThatThrownBy(() -> previews.confirm(id)).hasMessage("n2 is unknown");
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
