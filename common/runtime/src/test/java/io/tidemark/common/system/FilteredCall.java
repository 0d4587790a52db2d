package io.tidemark.common.system;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;

/** System calls that a test takes away from one thread by seccomp, as systemd does for a process. */
enum FilteredCall {
    MINCORE(27, 232), OPENAT2(437, 437), SYNC_FILE_RANGE(277, 84), POSIX_FADVISE(221, 223), SYNCFS(306, 267);

    private static final int PR_SET_SECCOMP = 22;
    private static final int PR_SET_NO_NEW_PRIVS = 38;
    private static final int SECCOMP_MODE_FILTER = 2;

    /** Instructions of BPF, whose upper half is the operand. */
    private static final long LOAD_NUMBER = 0x20;
    private static final long SKIP_UNLESS_EQUAL = 0x0100_0015;
    private static final long RETURN_ERRNO = 0x0005_0000_0000_0006L;
    private static final long ALLOW = 0x7fff_0000_0000_0006L;

    private final long number;

    FilteredCall(int onX86, int onArm) {
        number = System.getProperty("os.arch").equals("amd64") ? onX86 : onArm;
    }

    /** Runs work on a thread where this call fails with an error. With 0 it succeeds, and does nothing. */
    <T> T returning(long errno, Callable<T> work) throws Exception {
        FutureTask<T> task = new FutureTask<>(() -> {
            try (Arena arena = Arena.ofConfined()) {
                long[] program = {LOAD_NUMBER, SKIP_UNLESS_EQUAL | (number << 32),
                    RETURN_ERRNO | (errno << 32), ALLOW};
                MemorySegment filter = arena.allocateFrom(JAVA_LONG, program.length,
                        arena.allocateFrom(JAVA_LONG, program).address());
                prctl(PR_SET_NO_NEW_PRIVS, 1, 0);
                prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, filter.address());
            }
            return work.call();
        });
        Thread.ofPlatform().start(task);
        return task.get();
    }

    @SuppressWarnings("restricted")
    private static void prctl(int option, long first, long second) {
        Linker linker = Linker.nativeLinker();
        int result;
        try {
            result = (int) linker.downcallHandle(linker.defaultLookup().findOrThrow("prctl"),
                    FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
                    Linker.Option.firstVariadicArg(1)).invokeExact(option, first, second, 0L, 0L);
        } catch (Throwable e) {
            throw new AssertionError(e);
        }
        assertThat(result).as("prctl %d", option).isZero();
    }
}
