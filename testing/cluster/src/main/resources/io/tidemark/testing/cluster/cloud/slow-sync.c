/* A library for LD_PRELOAD that delays each sync by the milliseconds in the file that SYNC_DELAY_FILE names. */
#define _GNU_SOURCE
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static void delay(void) {
    const char *name = getenv("SYNC_DELAY_FILE");
    FILE *file = name ? fopen(name, "re") : NULL;
    if (!file)
        return;
    long ms;
    if (fscanf(file, "%ld", &ms) != 1)
        ms = 0;
    fclose(file);
    struct timespec left = {ms / 1000, ms % 1000 * 1000000};
    while (nanosleep(&left, &left) != 0 && errno == EINTR)
        continue;
}

int fsync(int descriptor) {
    delay();
    return syscall(SYS_fsync, descriptor);
}

int fdatasync(int descriptor) {
    delay();
    return syscall(SYS_fdatasync, descriptor);
}

int msync(void *address, size_t length, int flags) {
    if (flags & MS_SYNC)
        delay();
    return syscall(SYS_msync, address, length, flags);
}
