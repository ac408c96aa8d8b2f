package dev.drover.daemon.idle;

/** Port: the heap of this process. */
public interface Heap {

  /** Returns the size that the heap has now, in bytes. */
  long size();

  /** Begins a collection that runs beside the other threads, and then returns unused memory. */
  void beginCollection();
}
