package io.tidemark.common.system;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.netty.util.internal.PlatformDependent;
import io.tidemark.common.port.DiskFile;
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
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Linux's calls for the page cache, for which Java has no methods. Safe on any thread. */
final class PageCache {
    /** Stands for the descriptor where these calls are not available. */
    static final int NO_DESCRIPTOR = -1;

    static final int FADV_RANDOM = 1;
    static final int FADV_DONTNEED = 4;

    private static final int PROT_READ = 1;
    private static final int MAP_PRIVATE = 2;
    private static final long MAP_FAILED = -1;
    private static final int WAIT_BEFORE_WRITE_WAIT_AFTER = 7;
    private static final long SYS_OPENAT2 = 437;
    private static final long AT_FDCWD = -100;
    private static final long O_PATH_CLOEXEC = 0x280000;
    private static final long RESOLVE_CACHED = 0x20;
    private static final int EAGAIN = 11;
    static final boolean IS_LINUX = PlatformDependent.normalizedOs().equals("linux");

    /** EPERM and EACCES (from a sandbox), EINVAL, ESPIPE, ENOSYS and EOPNOTSUPP. */
    static final Set<Integer> UNSUPPORTED = Set.of(1, 13, 22, 29, 38, 95);

    /** Linked on first use, which other systems never reach. */
    private static final class Libc {
        static final StructLayout STATE = Linker.Option.captureStateLayout();
        static final long ERRNO_AT = STATE.byteOffset(MemoryLayout.PathElement.groupElement("errno"));
        static final MethodHandle GETPAGESIZE = link("getpagesize", FunctionDescriptor.of(JAVA_INT));
        static final MethodHandle MMAP = link("mmap",
                FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_INT, JAVA_INT, JAVA_INT,
                        JAVA_LONG));
        static final MethodHandle MINCORE = link("mincore",
                FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, ADDRESS));
        static final MethodHandle MUNMAP = link("munmap",
                FunctionDescriptor.ofVoid(JAVA_LONG, JAVA_LONG));
        static final MethodHandle FADVISE = link("posix_fadvise",
                FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT));
        static final MethodHandle SYNC_FILE_RANGE = link("sync_file_range",
                FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT),
                Linker.Option.captureCallState("errno"));
        static final MethodHandle SYSCALL = link("syscall",
                FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, ADDRESS, ADDRESS, JAVA_LONG),
                Linker.Option.captureCallState("errno"), Linker.Option.firstVariadicArg(1));
        static final MethodHandle CLOSE = link("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));

        @SuppressWarnings("restricted") // The launcher allows it.
        private static MethodHandle link(String name, FunctionDescriptor type, Linker.Option... options) {
            Linker linker = Linker.nativeLinker();
            return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), type, options);
        }
    }

    /**
     * Asks about the pages of one open file. Its mapping is never touched, so it takes addresses but no memory. It is
     * kept for the next question, since mapping costs several times as much as asking. Safe on any thread.
     */
    static final class PageProbe {
        /** With the least size of a mapping, this allows 8,192 of the 65,530 that Linux grants by default. */
        private static final long MAX_KEPT_BYTES = 256L << 30;
        private static final long MIN_MAPPED_BYTES = 32 << 20;
        private static final AtomicLong KEPT_BYTES = new AtomicLong();

        private record FileMapping(long address, long bytes) {}

        /** Null while a thread uses it; another one maps the file again. */
        private final AtomicReference<@Nullable FileMapping> kept = new AtomicReference<>();

        long cachedBytes(int descriptor, long position, long length) {
            FileMapping mapping = kept.getAndSet(null);
            if (mapping == null || mapping.bytes < position + length) {
                release(mapping);
                long bytes = Math.ceilDiv(position + length, MIN_MAPPED_BYTES) * MIN_MAPPED_BYTES;
                mapping = new FileMapping(map(descriptor, bytes), bytes);
                if (mapping.address == MAP_FAILED)
                    return DiskFile.UNKNOWN;
                KEPT_BYTES.addAndGet(bytes);
            }
            long cached = PageCache.cachedBytes(mapping.address + position, length);
            release(KEPT_BYTES.get() > MAX_KEPT_BYTES ? mapping : kept.getAndSet(mapping));
            return cached;
        }

        void close() {
            release(kept.getAndSet(null));
        }

        private static void release(@Nullable FileMapping mapping) {
            if (mapping == null)
                return;
            unmap(mapping.address, mapping.bytes);
            KEPT_BYTES.addAndGet(-mapping.bytes);
        }
    }

    private PageCache() {}

    /** Returns the descriptor of an open channel, from the two fields that Netty reads for sendfile too. */
    static int descriptorOf(FileChannel channel) {
        if (!IS_LINUX || !PlatformDependent.hasUnsafe())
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

    /** Maps the beginning of a file, which may be shorter; returns the address, or {@link #MAP_FAILED}. */
    private static long map(int descriptor, long bytes) {
        try {
            return (long) Libc.MMAP.invokeExact(0L, bytes, PROT_READ, MAP_PRIVATE, descriptor, 0L);
        } catch (Throwable e) {
            throw unexpected(e);
        }
    }

    private static void unmap(long address, long bytes) {
        try {
            Libc.MUNMAP.invokeExact(address, bytes);
        } catch (Throwable e) {
            throw unexpected(e);
        }
    }

    /**
     * As {@link DiskFile#cachedBytes}, by {@code mincore(2)} on mapped addresses. The alternatives do not answer the
     * question: {@code cachestat(2)} counts pages whose read is still in flight, and a read with RWF_NOWAIT may start
     * read-ahead, which waits for room in the device's queue.
     */
    private static long cachedBytes(long address, long length) {
        try (Arena arena = Arena.ofConfined()) {
            int pageBytes = pageBytes();
            long skipped = address % pageBytes;
            MemorySegment pages = arena.allocate(Math.ceilDiv(skipped + length, pageBytes));
            if ((int) Libc.MINCORE.invokeExact(address - skipped, skipped + length, pages) != 0)
                return refusesMincore() ? length : DiskFile.UNKNOWN;
            byte[] states = pages.toArray(JAVA_BYTE);
            int cached = 0;
            while (cached < states.length && (states[cached] & 1) != 0) cached++;
            return Math.clamp((long) cached * pageBytes - skipped, 0, length);
        } catch (Throwable e) {
            throw unexpected(e);
        }
    }

    /** Asks about no pages, which fails only if the call itself is refused. */
    static boolean refusesMincore() {
        try {
            return (int) Libc.MINCORE.invokeExact(0L, 0L, MemorySegment.NULL) != 0;
        } catch (Throwable e) {
            throw unexpected(e);
        }
    }

    /** Returns the size of a page of memory. Linux only. */
    static int pageBytes() {
        try {
            return (int) Libc.GETPAGESIZE.invokeExact();
        } catch (Throwable e) {
            throw unexpected(e);
        }
    }

    /** As {@link Disk#isNameCached}, by {@code openat2(2)} with RESOLVE_CACHED, which Linux has since 5.12. */
    static boolean isNameCached(Path path) {
        return IS_LINUX && lookUp(path) != EAGAIN;
    }

    /** Returns the errno of a lookup among the cached names, or 0. */
    static int lookUp(Path path) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(Libc.STATE);
            MemorySegment how = arena.allocateFrom(JAVA_LONG, O_PATH_CLOEXEC, 0, RESOLVE_CACHED);
            long opened = (long) Libc.SYSCALL.invokeExact(state, SYS_OPENAT2, AT_FDCWD,
                    arena.allocateFrom(path.toString()), how, how.byteSize());
            return opened < 0 ? state.get(JAVA_INT, Libc.ERRNO_AT)
                    : (int) Libc.CLOSE.invokeExact((int) opened);
        } catch (Throwable e) {
            throw unexpected(e);
        }
    }

    /** Calls {@code posix_fadvise(2)}, and returns its errno or 0. The system is free to ignore advice. */
    static int advise(int descriptor, long position, long length, int advice) {
        try {
            return (int) Libc.FADVISE.invokeExact(descriptor, position, length, advice);
        } catch (Throwable e) {
            throw unexpected(e);
        }
    }

    /** As {@link DiskFile#writeBack}. */
    static void writeBack(int descriptor, long position, long length) throws IOException {
        int errno = syncRange(descriptor, position, length);
        if (errno != 0 && !UNSUPPORTED.contains(errno))
            throw new IOException("sync_file_range failed with errno " + errno);
    }

    /** Calls {@code sync_file_range(2)}, and returns its errno or 0. */
    static int syncRange(int descriptor, long position, long length) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(Libc.STATE);
            int result = (int) Libc.SYNC_FILE_RANGE.invokeExact(state, descriptor, position, length,
                    WAIT_BEFORE_WRITE_WAIT_AFTER);
            return result == 0 ? 0 : state.get(JAVA_INT, Libc.ERRNO_AT);
        } catch (Throwable e) {
            throw unexpected(e);
        }
    }

    private static IllegalStateException unexpected(Throwable thrown) {
        if (thrown instanceof Error error)
            throw error;
        return new IllegalStateException("a system call failed", thrown);
    }
}
