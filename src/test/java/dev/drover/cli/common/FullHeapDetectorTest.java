package dev.drover.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FullHeapDetectorTest {
  private final FullHeapDetector detector = new FullHeapDetector();

  private boolean isFullWithin(int intervals, double shareOfTime, double shareOfHeap) {
    boolean isFull = false;
    for (int i = 0; i < intervals; i++) {
      isFull |= detector.staysFull(shareOfTime, shareOfHeap);
    }
    return isFull;
  }

  @Test
  void reportsAFullHeapOnlyAfterFiveIntervalsInARow() {
    assertThat(isFullWithin(4, 0.95, 0.95)).isFalse();
    assertThat(isFullWithin(1, 0.95, 0.5)).isFalse();
    assertThat(isFullWithin(4, 0.95, 0.95)).isFalse();
    assertThat(isFullWithin(1, 0.95, 0.95)).isTrue();
  }

  @Test
  void toleratesAGrowingHeapAndAFullOneThatLeavesTimeForWork() {
    assertThat(isFullWithin(20, 0.99, 0.5)).isFalse();
    assertThat(isFullWithin(20, 0.5, 0.99)).isFalse();
  }
}
