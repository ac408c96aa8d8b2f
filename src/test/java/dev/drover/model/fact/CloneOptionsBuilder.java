package dev.drover.model.fact;

/** Builds the options of a clone. By default, it is anonymous, with one instance on each node. */
public final class CloneOptionsBuilder {
  private final int max;
  private int nodeMax = 1;
  private int promotedMax;
  private boolean unique;
  private boolean interleaved;
  private boolean notifying;

  private CloneOptionsBuilder(int max) {
    this.max = max;
  }

  public static CloneOptionsBuilder instances(int max) {
    return new CloneOptionsBuilder(max);
  }

  public CloneOptionsBuilder perNode(int count) {
    nodeMax = count;
    return this;
  }

  public CloneOptionsBuilder promoted(int count) {
    promotedMax = count;
    return this;
  }

  public CloneOptionsBuilder unique() {
    unique = true;
    return this;
  }

  public CloneOptionsBuilder interleaved() {
    interleaved = true;
    return this;
  }

  public CloneOptionsBuilder notifying() {
    notifying = true;
    return this;
  }

  public CloneOptions build() {
    return new CloneOptions(
        "",
        max,
        nodeMax,
        promotedMax,
        1,
        0,
        unique,
        promotedMax > 0,
        interleaved,
        false,
        notifying);
  }
}
