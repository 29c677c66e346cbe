// What it costs to wake 64 platform threads after each sync, without Java and without a log.
//
//   cc -O2 -pthread -o wakeups benchmarks/rigs/wakeups.c && ./wakeups FILE
//
// FILE must not exist. Turns of one thread, which writes and syncs groups of 64 KiB, alternate with
// turns of 64 threads. These sleep on a futex, and the last to arrive writes and syncs the group.
#define _GNU_SOURCE
#include <fcntl.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

enum { THREADS = 64, GROUP_BYTES = THREADS << 10, GROUPS = 256, PASSES = 4, TURNS = 9 };

static int file;
static char group[GROUP_BYTES];
static pthread_barrier_t arrived;

static double seconds(clockid_t clock) {
  struct timespec time;
  clock_gettime(clock, &time);
  return time.tv_sec + time.tv_nsec / 1e9;
}

static void commit(long number) {
  if (pwrite(file, group, GROUP_BYTES, number % GROUPS * GROUP_BYTES) != GROUP_BYTES || fdatasync(file)) {
    perror("commit");
    exit(1);
  }
}

static void *writer(void *unused) {
  static int waiting;
  for (long number = 0; number < PASSES * GROUPS; number++) {
    if (__atomic_add_fetch(&waiting, 1, __ATOMIC_SEQ_CST) % THREADS == 0) {
      commit(number);
    }
    pthread_barrier_wait(&arrived);
  }
  return unused;
}

int main(int count, char **words) {
  if (count != 2 || (file = open(words[1], O_RDWR | O_CREAT | O_EXCL, 0600)) < 0) {
    fputs("name one file that can be created\n", stderr);
    return 2;
  }
  unlink(words[1]);
  for (int i = 0; i < GROUP_BYTES; i++) {
    group[i] = (char)rand();
  }
  pthread_barrier_init(&arrived, NULL, THREADS);
  for (int turn = -1; turn < TURNS; turn++) {
    double start = seconds(CLOCK_MONOTONIC);
    for (long number = 0; number < PASSES * GROUPS; number++) {
      commit(number);
    }
    double middle = seconds(CLOCK_MONOTONIC), cpu = seconds(CLOCK_PROCESS_CPUTIME_ID);
    pthread_t threads[THREADS];
    for (int i = 0; i < THREADS; i++) {
      pthread_create(&threads[i], NULL, writer, NULL);
    }
    for (int i = 0; i < THREADS; i++) {
      pthread_join(threads[i], NULL);
    }
    if (turn >= 0) {
      printf("%.2f of the floor, %.1f us of CPU for each commit\n", (middle - start) / (seconds(CLOCK_MONOTONIC) - middle),
             (seconds(CLOCK_PROCESS_CPUTIME_ID) - cpu) * 1e6 / (PASSES * GROUPS * THREADS));
    }
  }
  return 0;
}
