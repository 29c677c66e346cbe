// timed-disk MOUNTPOINT IMAGE FLUSH_US MB_PER_S: shows the file IMAGE at MOUNTPOINT, with the timing of a simple disk.
//
// It serves one request at a time. A write takes its bytes divided by the bandwidth, and a flush takes FLUSH_US if
// anything was written since the last one. With STALL_MS and STALL_EVERY_MS in the environment, it also stands still for
// that long, once in each period. It ends when MOUNTPOINT is unmounted. limits.py builds and starts it:
//
//   gcc -O2 -Wall -Werror -o timed-disk timed-disk.c $(pkg-config --cflags --libs fuse3)
#define FUSE_USE_VERSION 31
#include <errno.h>
#include <fcntl.h>
#include <fuse.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <time.h>
#include <unistd.h>

#define NS_PER_S 1000000000L

static int image, dirty;
static long flush_ns, mb_per_s, stall_ns, stall_every_ns, busy_until_ns;

static long now_ns(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * NS_PER_S + now.tv_nsec;
}

static void sleep_until(long ns) {
  struct timespec end = {ns / NS_PER_S, ns % NS_PER_S};
  while (ns > now_ns() && clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &end, NULL) == EINTR) {
  }
}

// Queues work behind what the disk is still doing, and returns when it can begin.
static long occupy(long ns) {
  long start_ns = busy_until_ns > now_ns() ? busy_until_ns : now_ns();
  if (stall_every_ns > 0 && start_ns % stall_every_ns < stall_ns) {
    start_ns += stall_ns - start_ns % stall_every_ns;
  }
  busy_until_ns = start_ns + ns;
  return start_ns;
}

static int disk_getattr(const char *path, struct stat *status, struct fuse_file_info *file) {
  return fstat(image, status) == 0 ? 0 : -errno;
}

static int disk_open(const char *path, struct fuse_file_info *file) {
  file->direct_io = 1;
  return 0;
}

static int disk_read(const char *path, char *bytes, size_t size, off_t offset, struct fuse_file_info *file) {
  ssize_t done = pread(image, bytes, size, offset);
  return done < 0 ? -errno : done;
}

// The transfer overlaps with the arrival of the next request, so the emulator's own time takes no bandwidth.
static int disk_write(const char *path, const char *bytes, size_t size, off_t offset, struct fuse_file_info *file) {
  sleep_until(occupy(size * 1000 / mb_per_s));
  dirty = 1;
  ssize_t done = pwrite(image, bytes, size, offset);
  return done < 0 ? -errno : done;
}

static int disk_fsync(const char *path, int only_data, struct fuse_file_info *file) {
  occupy(dirty ? flush_ns : 0);
  dirty = 0;
  sleep_until(busy_until_ns);
  return 0;
}

static long variable_ms(const char *name) { return getenv(name) ? atol(getenv(name)) * 1000000 : 0; }

int main(int count, char **words) {
  if (count != 5 || (mb_per_s = atol(words[4])) <= 0 || (image = open(words[2], O_RDWR)) < 0) {
    fputs("usage: timed-disk MOUNTPOINT IMAGE FLUSH_US MB_PER_S\n", stderr);
    return 2;
  }
  flush_ns = atol(words[3]) * 1000;
  stall_ns = variable_ms("STALL_MS");
  stall_every_ns = variable_ms("STALL_EVERY_MS");
  prctl(PR_SET_TIMERSLACK, 1);
  struct fuse_operations operations = {
      .getattr = disk_getattr, .open = disk_open, .read = disk_read, .write = disk_write, .fsync = disk_fsync};
  return fuse_main(4, ((char *[]){words[0], "-f", "-s", words[1], NULL}), &operations, NULL);
}
