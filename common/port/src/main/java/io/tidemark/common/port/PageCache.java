package io.tidemark.common.port;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.netty.util.internal.PlatformDependent;
import java.io.FileDescriptor;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.invoke.MethodHandle;
import java.nio.channels.FileChannel;
import java.util.Set;

/** Linux's calls for the page cache, for which Java has no methods. Safe on any thread. */
final class PageCache {
    /** Stands for the descriptor where these calls are not available. */
    static final int NO_DESCRIPTOR = -1;

    static final int FADV_RANDOM = 1;
    static final int FADV_DONTNEED = 4;

    private static final int PROT_READ = 1;
    private static final int MAP_SHARED = 1;
    private static final long MAP_FAILED = -1;
    private static final int WAIT_BEFORE_WRITE_WAIT_AFTER = 7;

    /** EPERM (from a sandbox), EINVAL, ESPIPE, ENOSYS and EOPNOTSUPP. */
    private static final Set<Integer> UNSUPPORTED = Set.of(1, 22, 29, 38, 95);

    /** Linked on first use, which other systems never reach. */
    private static final class Libc {
        static final StructLayout STATE = Linker.Option.captureStateLayout();
        static final long ERRNO_AT = STATE.byteOffset(MemoryLayout.PathElement.groupElement("errno"));
        static final MethodHandle GETPAGESIZE = link("getpagesize", FunctionDescriptor.of(JAVA_INT));
        static final MethodHandle MMAP = link("mmap",
                FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_INT, JAVA_INT, JAVA_INT, JAVA_LONG));
        static final MethodHandle MINCORE = link("mincore",
                FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, ADDRESS));
        static final MethodHandle MUNMAP = link("munmap", FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG));
        static final MethodHandle FADVISE = link("posix_fadvise",
                FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT));
        static final MethodHandle SYNC_FILE_RANGE = link("sync_file_range",
                FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT),
                Linker.Option.captureCallState("errno"));

        @SuppressWarnings("restricted") // The launcher allows it.
        private static MethodHandle link(String name, FunctionDescriptor type, Linker.Option... options) {
            Linker linker = Linker.nativeLinker();
            return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), type, options);
        }
    }

    private PageCache() {}

    /** Returns the descriptor of an open channel, from the two fields that Netty reads for sendfile too. */
    static int descriptorOf(FileChannel channel) {
        if (!PlatformDependent.normalizedOs().equals("linux") || !PlatformDependent.hasUnsafe())
            return NO_DESCRIPTOR;
        try {
            Object descriptor = PlatformDependent.getObject(channel,
                    PlatformDependent.objectFieldOffset(channel.getClass().getDeclaredField("fd")));
            return PlatformDependent.getInt(descriptor,
                    PlatformDependent.objectFieldOffset(FileDescriptor.class.getDeclaredField("fd")));
        } catch (NoSuchFieldException otherKindOfChannel) {
            return NO_DESCRIPTOR;
        }
    }

    /**
     * As {@link DiskFile#cachedBytes}, by {@code mincore(2)} on a mapping that is never touched. The alternatives do
     * not answer the question: {@code cachestat(2)} counts pages whose read is still in flight, and a read with
     * RWF_NOWAIT may start read-ahead, which waits for room in the device's queue.
     */
    static long cachedBytes(int descriptor, long position, long length) {
        try (Arena arena = Arena.ofConfined()) {
            int pageBytes = (int) Libc.GETPAGESIZE.invokeExact();
            long skipped = position % pageBytes;
            long mapped = skipped + length;
            MemorySegment pages = arena.allocate(Math.ceilDiv(mapped, pageBytes));
            long address = (long) Libc.MMAP.invokeExact(0L, mapped, PROT_READ, MAP_SHARED, descriptor,
                    position - skipped);
            if (address == MAP_FAILED)
                return DiskFile.UNKNOWN;
            int asked = (int) Libc.MINCORE.invokeExact(address, mapped, pages);
            int unmapped = (int) Libc.MUNMAP.invokeExact(address, mapped);
            if (asked != 0 || unmapped != 0)
                return DiskFile.UNKNOWN;
            long cached = 0;
            while (cached < pages.byteSize() && (pages.get(JAVA_BYTE, cached) & 1) != 0) cached++;
            return Math.clamp(cached * pageBytes - skipped, 0, length);
        } catch (Throwable e) {
            throw unexpected(e);
        }
    }

    /** Calls {@code posix_fadvise(2)}. The system is free to ignore advice, so a failure is ignored too. */
    static void advise(int descriptor, long position, long length, int advice) {
        try {
            int _ = (int) Libc.FADVISE.invokeExact(descriptor, position, length, advice);
        } catch (Throwable e) {
            throw unexpected(e);
        }
    }

    /** As {@link DiskFile#writeBack}. */
    static void writeBack(int descriptor, long position, long length) throws IOException {
        int errno;
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(Libc.STATE);
            int result = (int) Libc.SYNC_FILE_RANGE.invokeExact(state, descriptor, position, length,
                    WAIT_BEFORE_WRITE_WAIT_AFTER);
            errno = result == 0 ? 0 : state.get(JAVA_INT, Libc.ERRNO_AT);
        } catch (Throwable e) {
            throw unexpected(e);
        }
        if (errno != 0 && !UNSUPPORTED.contains(errno))
            throw new IOException("sync_file_range failed with errno " + errno);
    }

    private static IllegalStateException unexpected(Throwable thrown) {
        if (thrown instanceof Error error)
            throw error;
        return new IllegalStateException("a system call failed", thrown);
    }
}
