package dev.drover.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.OperatorRequest.ShowEvents;
import dev.drover.protocol.ReportedEvent;
import dev.drover.protocol.ResponseData;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class StatusWatcherTest implements StatusWatcher.Cluster {
  private Instant now = Instant.parse("2026-03-01T00:00:00Z");
  private Duration statusTime = Duration.ofMillis(10);
  private long lastEvent;
  private int statusCount;
  private int reconnectionCount;
  private final StatusWatcher watcher = new StatusWatcher(this, () -> now, Runnable::run);

  @Override
  public CommandResponse send(OperatorRequest request, Duration timeout) throws TimeoutException {
    if (request instanceof ShowEvents events) {
      var event =
          new ReportedEvent(lastEvent, now.toEpochMilli(), false, "web on n1: stop requested", "");
      return CommandResponse.ok("")
          .withData(
              ResponseData.ofEvents(events.afterIndex() < lastEvent ? List.of(event) : List.of()));
    }
    if (statusTime.compareTo(timeout) > 0) {
      now = now.plus(timeout);
      throw new TimeoutException();
    }
    now = now.plus(statusTime);
    return CommandResponse.ok("status " + ++statusCount);
  }

  @Override
  public void reconnect() {
    reconnectionCount++;
  }

  private StatusWatcher.Status poll() {
    now = now.plus(StatusWatcher.MIN_INTERVAL);
    return watcher.current();
  }

  @Test
  void pagesShareOneStatus() {
    assertThat(poll().json()).isEqualTo("status 1");
    assertThat(watcher.current().json()).isEqualTo("status 1");
    assertThat(poll().json()).isEqualTo("status 2");
  }

  @Test
  void slowStatusIsRepeatedAfterAnEventOrAPause() {
    statusTime = Duration.ofMillis(500);
    poll();
    for (int i = 0; i < 19; i++) {
      assertThat(poll().confirmedAt()).isEqualTo(now);
    }
    assertThat(statusCount).isEqualTo(1);
    lastEvent = 12;
    assertThat(poll().json()).isEqualTo("status 2");
    assertThat(poll().json()).isEqualTo("status 2");
    now = now.plusSeconds(10);
    assertThat(poll().json()).isEqualTo("status 3");
  }

  @Test
  void silenceKeepsTheLastStatusAndTriesAnotherMemberForLonger() {
    poll();
    statusTime = Duration.ofSeconds(3);
    StatusWatcher.Status stale = poll();
    assertThat(stale.json()).isEqualTo("status 1");
    assertThat(stale.error()).startsWith("no member has answered within 2");
    assertThat(Duration.between(stale.confirmedAt(), now)).isGreaterThan(Duration.ofSeconds(2));
    assertThat(reconnectionCount).isEqualTo(1);
    assertThat(poll())
        .isEqualTo(new StatusWatcher.Status("status 2", 2, now.minus(statusTime), null));
  }

  @Test
  void slowStatusIsAsOldAsItsRequest() {
    statusTime = Duration.ofMillis(1900);
    Instant requested = now.plus(StatusWatcher.MIN_INTERVAL);
    assertThat(poll().confirmedAt()).isEqualTo(requested);
  }
}
