package dev.drover.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.daemon.TestCluster;
import dev.drover.format.InputException;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.OperatorRequest.ConfirmConfigurationIndex;
import dev.drover.protocol.OperatorRequest.OverrideConfiguration;
import dev.drover.protocol.ResponseData.CommittedChange;
import dev.drover.protocol.ResponseData.ConfigurationState;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Overrides;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Interleaves and interrupts the requests of DRBD's handlers. */
@Tag(TestLevel.REAL)
class DrbdFencingTest {
  private static SiteConfiguration alpha;
  private static SiteConfiguration beta;

  private final Leader leader = new Leader();

  /** Stores overrides, and lets something happen before a chosen request. */
  private static final class Leader implements ClusterSession {
    List<ConfigurationOverride> overrides = List.of();
    final List<String> everOutdated = new ArrayList<>();
    long index;
    boolean isCutOff;
    int requestsBeforeEvent = -1;
    Polling.Condition<IOException> event =
        () -> {
          throw new IOException("interrupted");
        };

    @Override
    public CommandResponse send(OperatorRequest request) throws IOException {
      if (requestsBeforeEvent-- == 0) {
        event.isMet();
      }
      if (request instanceof OverrideConfiguration change) {
        overrides = Overrides.change(overrides, change.changes(), 0);
        if (change.override().name().equals("drbd-outdated-r0")) {
          everOutdated.add(change.override().target());
        }
        return new CommittedChange(++index, "").toResponse();
      } else if (request instanceof ConfirmConfigurationIndex) {
        return isCutOff ? CommandResponse.unavailable("no leader") : CommandResponse.ok("" + index);
      }
      return new ConfigurationState(
              index, 0, overrides.stream().map(ConfigurationOverride::withoutSecret).toList())
          .toResponse("cluster: pair\nnodes: [alpha, beta]\n");
    }

    @Override
    public void close() {}
  }

  @BeforeAll
  static void createSites(@TempDir Path folder) throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "alpha", "beta")) {
      alpha = cluster.site("alpha", PeerRole.MEMBER);
      beta = cluster.site("beta", PeerRole.MEMBER);
    }
  }

  private DrbdFencing on(SiteConfiguration site) {
    return new DrbdFencing(new ClusterStore(site, leader, false), site, "r0");
  }

  /** Repeats a call that has noticed a concurrent change, as the command does. */
  private boolean fence(SiteConfiguration site) throws IOException {
    try {
      return on(site).fencePeer();
    } catch (FailedCommandException changed) {
      return fence(site);
    } catch (InputException invalid) {
      throw new AssertionError(invalid);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5})
  void oneOfTwoSimultaneousCallsWinsAndIsNeverBanned(int requests) throws Exception {
    List<Boolean> ofBeta = new ArrayList<>();
    leader.requestsBeforeEvent = requests;
    leader.event = () -> ofBeta.add(fence(beta));

    boolean hasAlphaWon = fence(alpha);

    assertThat(ofBeta).containsExactly(!hasAlphaWon);
    assertThat(fence(alpha)).isEqualTo(hasAlphaWon);
    assertThat(fence(beta)).isEqualTo(!hasAlphaWon);
    assertThat(leader.everOutdated).containsExactly(hasAlphaWon ? "beta" : "alpha");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4, 5})
  void interruptedFencingCanBeRepeated(int requests) throws Exception {
    leader.requestsBeforeEvent = requests;
    assertThatThrownBy(() -> fence(alpha)).hasMessage("interrupted");

    assertThat(fence(alpha)).isTrue();
    assertThat(leader.everOutdated).containsExactly("beta");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4})
  void interruptedUnfencingKeepsTheWinnerOfTwoRequests(int requests) throws Exception {
    var interruption = leader.event;
    leader.requestsBeforeEvent = 2;
    leader.event = () -> fence(alpha);
    assertThat(fence(beta)).isFalse();
    leader.event = interruption;
    leader.requestsBeforeEvent = requests;

    assertThatThrownBy(() -> on(alpha).unfencePeer(() -> true, false)).hasMessage("interrupted");

    assertThat(fence(beta)).isFalse();
    assertThat(fence(alpha)).isTrue();
  }

  @Test
  void leaderThatIsCutOffDecidesNothing() throws Exception {
    fence(alpha);
    leader.isCutOff = true;

    assertThatThrownBy(on(alpha)::fencePeer).hasMessage("no leader");
    assertThatThrownBy(on(beta)::fencePeer).hasMessage("no leader");
  }

  @Test
  void onlyTheSynchronizedWinnerUnfencesUnlessForced() throws Exception {
    fence(alpha);
    assertThat(on(alpha).unfencePeer(() -> false, false)).isFalse();
    assertThat(on(beta).unfencePeer(() -> true, false)).isFalse();
    assertThat(fence(beta)).isFalse();

    assertThat(on(alpha).unfencePeer(() -> true, false)).isTrue();
    assertThat(fence(beta)).isTrue();

    assertThat(on(alpha).unfencePeer(() -> false, true)).isTrue();
    assertThat(leader.overrides).isEmpty();
  }
}
