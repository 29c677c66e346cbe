/*
 * A driver that keeps a journal of small entries: journal STYLE right|wrong ACTION DIR.
 * Each style has a wrong twin with one mistake.
 */
#define _GNU_SOURCE
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

enum { ENTRY = 300, JOURNAL = 1 << 20, PAGE = 4096 };

static const char *style;
static int right;

static int is(const char *name) { return strcmp(style, name) == 0; }

static long checked(long result, const char *what) {
  if (result < 0) {
    perror(what);
    exit(1);
  }
  return result;
}

/* No byte of an entry is zero, so a reader can tell that all of it has arrived. */
static void encode(char *entry, long number) {
  for (int i = 0; i < ENTRY; i++) entry[i] = 1 + (number + i) % 255;
}

/* Counts the entries up to the first that differs from its encoding in these first bytes. */
static long count(int journal, int compared) {
  char found[ENTRY], wanted[ENTRY];
  for (long number = 0;; number++) {
    encode(wanted, number);
    if (pread(journal, found, ENTRY, number * ENTRY) != ENTRY || memcmp(found, wanted, compared)) return number;
  }
}

/* Refuses to start while the process in the lock file is alive. */
static void lock(void) {
  int owner;
  FILE *file = fopen("pid", "r");
  if (file && fscanf(file, "%d", &owner) == 1 && (!right || kill(owner, 0) == 0)) {
    fprintf(stderr, "locked by process %d\n", owner);
    exit(1);
  }
  file = fopen("pid", "w");
  fprintf(file, "%d\n", getpid());
  fflush(file);
  checked(fsync(fileno(file)), "fsync");
}

static void run(void) {
  int journal = checked(open("journal", O_RDWR | (is("dsync") && right ? O_DSYNC : 0)), "open");
  char *mapped = is("mmap") ? mmap(NULL, JOURNAL, PROT_READ | PROT_WRITE, MAP_SHARED, journal, 0) : NULL;
  long number = count(journal, is("torn") && !right ? 1 : ENTRY);
  checked(fsync(journal), "fsync");
  for (; (number + 1) * ENTRY <= JOURNAL; number++) {
    char entry[ENTRY];
    long at = number * ENTRY;
    encode(entry, number);
    printf("begin %ld put key%ld yes\n", number, number);
    if (mapped) {
      memcpy(mapped + at, entry, ENTRY);
      checked(msync(mapped + at - at % PAGE, at % PAGE + ENTRY, right ? MS_SYNC : MS_ASYNC), "msync");
    } else {
      checked(pwrite(journal, entry, ENTRY, at), "pwrite");
    }
    if (is("range") && !right) {
      checked(sync_file_range(journal, at, ENTRY, SYNC_FILE_RANGE_WRITE | SYNC_FILE_RANGE_WAIT_AFTER), "sync");
    } else if (!mapped && !is("dsync")) {
      checked(fdatasync(journal), "fdatasync");
    }
    printf("ack %ld\n", number);
    usleep(500);
  }
  pause();
}

int main(int count_of_words, char **words) {
  if (count_of_words != 5) return 2;
  style = words[1];
  right = strcmp(words[2], "right") == 0;
  setlinebuf(stdout);
  checked(chdir(words[4]), "chdir");
  if (is("lock")) lock();
  if (strcmp(words[3], "prepare") == 0) {
    checked(write(checked(creat("journal", 0644), "creat"), calloc(1, JOURNAL), JOURNAL), "write");
  } else if (strcmp(words[3], "run") == 0) {
    run();
  } else {
    long entries = count(checked(open("journal", O_RDONLY), "open"), ENTRY);
    for (long number = 0; number < entries; number++) printf("have key%ld yes\n", number);
    printf("end %ld\n", entries);
  }
  unlink("pid");
  return 0;
}
