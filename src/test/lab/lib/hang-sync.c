/* A library to preload: fsync and fdatasync block while the file /run/lab/disk-hangs exists. Each also takes the
   milliseconds in the file /run/lab/shared/sync-millis, if there is one. */
#define _GNU_SOURCE
#include <stdio.h>
#include <sys/syscall.h>
#include <unistd.h>

static void wait_for_disk(void) {
  while (access("/run/lab/disk-hangs", F_OK) == 0) usleep(50000);
  FILE *setting = fopen("/run/lab/shared/sync-millis", "re");
  if (setting == NULL) return;
  unsigned millis;
  int found = fscanf(setting, "%u", &millis);
  fclose(setting);
  if (found == 1) usleep(millis * 1000);
}

int fsync(int file) {
  wait_for_disk();
  return syscall(SYS_fsync, file);
}

int fdatasync(int file) {
  wait_for_disk();
  return syscall(SYS_fdatasync, file);
}
