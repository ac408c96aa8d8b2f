/*
 * A library for LD_PRELOAD that announces each change of a file below $WATCHED_FOLDER at the socket $RECORDER_SOCKET.
 * The change waits for an answer, and the connection stays open until the change is done. See CrashImageRecorder.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

/* Returns the socket to close after the operation, or -1 if the path is not watched. */
static int announce_path(const char *operation, const char *path) {
  const char *watched = getenv("WATCHED_FOLDER");
  if (watched == NULL || strncmp(path, watched, strlen(watched)) != 0) {
    return -1;
  }
  struct sockaddr_un address = {.sun_family = AF_UNIX};
  snprintf(address.sun_path, sizeof address.sun_path, "%s", getenv("RECORDER_SOCKET"));
  int connection = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (connect(connection, (struct sockaddr *)&address, sizeof address) == 0) {
    char answer;
    dprintf(connection, "%s\n%s\n", operation, path);
    TEMP_FAILURE_RETRY(recv(connection, &answer, 1, 0));
  }
  return connection;
}

static int announce_file(const char *operation, int file) {
  char descriptor[32];
  char path[PATH_MAX] = "";
  snprintf(descriptor, sizeof descriptor, "/proc/self/fd/%d", file);
  return readlink(descriptor, path, sizeof path - 1) < 0 ? -1 : announce_path(operation, path);
}

#define WRAP(type, name, parameters, arguments, announce, subject) \
  type name parameters {                                           \
    type(*original) parameters = dlsym(RTLD_NEXT, #name);          \
    int connection = announce(#name, subject);                     \
    type result = original arguments;                              \
    int error = errno;                                             \
    if (connection >= 0) {                                         \
      close(connection);                                           \
    }                                                              \
    errno = error;                                                 \
    return result;                                                 \
  }

WRAP(ssize_t, write, (int file, const void *data, size_t size), (file, data, size), announce_file, file)
WRAP(ssize_t, pwrite64, (int file, const void *data, size_t size, off64_t at), (file, data, size, at), announce_file, file)
WRAP(int, ftruncate64, (int file, off64_t size), (file, size), announce_file, file)
WRAP(int, fsync, (int file), (file), announce_file, file)
WRAP(int, fdatasync, (int file), (file), announce_file, file)
WRAP(int, rename, (const char *from, const char *to), (from, to), announce_path, to)
WRAP(int, link, (const char *from, const char *to), (from, to), announce_path, to)
WRAP(int, mkdir, (const char *path, mode_t mode), (path, mode), announce_path, path)
WRAP(int, unlink, (const char *path), (path), announce_path, path)
WRAP(int, remove, (const char *path), (path), announce_path, path)
WRAP(int, rmdir, (const char *path), (path), announce_path, path)
