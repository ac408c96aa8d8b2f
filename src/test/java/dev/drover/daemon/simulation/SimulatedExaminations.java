package dev.drover.daemon.simulation;

import dev.drover.executor.Examiner;
import dev.drover.model.plan.Examination;
import dev.drover.model.plan.ExaminationResult;
import dev.drover.virtual.VirtualThread;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What examinations find on a simulated machine. A defect outlasts a reboot. */
public final class SimulatedExaminations {
  private static final Duration DURATION = Duration.ofMillis(50);

  /** Returns the result of each run; null lets it hang. */
  public Function<Examination, @Nullable ExaminationResult> results =
      examination -> ExaminationResult.PASSED;

  private final List<CompletableFuture<ExaminationResult>> running = new ArrayList<>();

  private final List<CompletableFuture<?>> deviceQuestions = new ArrayList<>();

  /** Records that the machine asks the fencing device for a power status. */
  void deviceAsked(CompletableFuture<?> answer) {
    deviceQuestions.add(answer);
  }

  public boolean isAskingDevice() {
    return deviceQuestions.stream().anyMatch(each -> !each.isDone());
  }

  public int countDeviceQuestions() {
    return deviceQuestions.size();
  }

  public long countKilledDeviceQuestions() {
    return deviceQuestions.stream().filter(CompletableFuture::isCancelled).count();
  }

  /** Whether an examination has neither ended nor been killed. */
  public boolean isAnyRunning() {
    return running.stream().anyMatch(each -> !each.isDone());
  }

  Examiner examinerOn(VirtualThread thread) {
    running.clear();
    return (examination, isRequested) -> {
      CompletableFuture<ExaminationResult> end = new CompletableFuture<>();
      running.removeIf(CompletableFuture::isDone);
      running.add(end);
      ExaminationResult result = results.apply(examination);
      if (result != null) {
        thread.after(DURATION, () -> end.complete(result));
      }
      return end;
    };
  }
}
