// Preloaded into a server, this counts its flushes, and replaces each by a wait, so that both sides of a comparison have the same disk.
// The waits follow sim.Disk: one commit at a time, and a flush that joins a pending commit adds a quarter of its time.
#define _GNU_SOURCE
#include <fcntl.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

enum { SECOND = 1000000000 };

// The file $FLUSH_FILE, which limits.go writes and reads.
static volatile struct { long nanos, count; } *shared;

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static long begins, ends; // of the latest commit

__attribute__((constructor)) static void attach(void) {
    int fd = open(getenv("FLUSH_FILE"), O_RDWR);
    shared = mmap(0, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
    if (shared == MAP_FAILED) {
        perror("FLUSH_FILE");
        exit(1);
    }
    close(fd);
}

static int flush(void) {
    struct timespec t;
    clock_gettime(CLOCK_MONOTONIC, &t);
    long now = t.tv_sec * SECOND + t.tv_nsec;

    pthread_mutex_lock(&lock);
    if (begins > now) {
        ends += shared->nanos / 4;
    } else {
        begins = ends > now ? ends : now;
        ends = begins + shared->nanos;
    }
    shared->count++;
    t = (struct timespec){ends / SECOND, ends % SECOND};
    pthread_mutex_unlock(&lock);

    while (clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &t, 0) != 0) {}
    return 0;
}

int fsync(int fd) { return flush(); }
int fdatasync(int fd) { return flush(); }
int msync(void *address, size_t length, int flags) { return flush(); }
