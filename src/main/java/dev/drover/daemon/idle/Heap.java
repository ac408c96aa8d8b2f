package dev.drover.daemon.idle;

/** Port: the heap of this process. */
public interface Heap {

  /** Returns the size that the heap has now, in bytes. */
  long size();

  /** Returns how many bytes were in use after the latest collections. */
  long liveBytes();

  /** Sets whether full collections leave much free space, and thereby a large young generation. */
  void allowGrowth(boolean isAllowed);

  /** Runs a full collection, which stops all threads, and adjusts the size. */
  void collect();
}
