/* A library to preload: fsync and fdatasync block while the file /run/lab/disk-hangs exists. */
#define _GNU_SOURCE
#include <sys/syscall.h>
#include <unistd.h>

static void wait_for_disk(void) {
  while (access("/run/lab/disk-hangs", F_OK) == 0) usleep(50000);
}

int fsync(int file) {
  wait_for_disk();
  return syscall(SYS_fsync, file);
}

int fdatasync(int file) {
  wait_for_disk();
  return syscall(SYS_fdatasync, file);
}
