package io.tidemark.common.system;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;

/** Calls Linux's {@code syncfs(2)}, for which Java has no method. Other systems do not have it. */
final class FileSystemSync {
    private static final int READ_ONLY = 0;
    private static final String ERRNO = "errno";
    private static final StructLayout STATE = Linker.Option.captureStateLayout();
    private static final long ERRNO_AT = STATE.byteOffset(MemoryLayout.PathElement.groupElement(ERRNO));

    private FileSystemSync() {}

    /** Whether the call exists and reaches the kernel, which then rejects its descriptor. It syncs nothing. */
    static boolean isAvailable() {
        if (Linker.nativeLinker().defaultLookup().find("syncfs").isEmpty())
            return false;
        MethodHandle syncfs = function("syncfs", ValueLayout.JAVA_INT);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(STATE);
            return (int) syncfs.invokeExact(state, PageCache.NO_DESCRIPTOR) < 0
                    && !PageCache.UNSUPPORTED.contains(state.get(ValueLayout.JAVA_INT, ERRNO_AT));
        } catch (Throwable impossible) {
            throw new IllegalStateException("a system call failed", impossible);
        }
    }

    /** Syncs the file system that holds a path; false where the system has no such call, or refuses it. */
    static boolean sync(Path path) throws IOException {
        if (!isAvailable())
            return false;
        MethodHandle open = function("open", ValueLayout.ADDRESS, ValueLayout.JAVA_INT);
        MethodHandle syncfs = function("syncfs", ValueLayout.JAVA_INT);
        MethodHandle close = function("close", ValueLayout.JAVA_INT);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(STATE);
            int file = check("open",
                    (int) open.invokeExact(state, arena.allocateFrom(path.toString()), READ_ONLY),
                    path, state);
            int synced = (int) syncfs.invokeExact(state, file);
            MemorySegment afterwards = arena.allocate(STATE);
            check("close", (int) close.invokeExact(afterwards, file), path, afterwards);
            check("syncfs", synced, path, state);
            return true;
        } catch (IOException e) {
            throw e;
        } catch (Throwable impossible) {
            throw new IllegalStateException("a system call failed", impossible);
        }
    }

    @SuppressWarnings("restricted") // The launcher allows it.
    private static MethodHandle function(String name, MemoryLayout... arguments) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name),
                FunctionDescriptor.of(ValueLayout.JAVA_INT, arguments),
                Linker.Option.captureCallState(ERRNO));
    }

    private static int check(String call, int result, Path path, MemorySegment state) throws IOException {
        if (result < 0)
            throw new IOException("%s: %s failed with errno %d".formatted(path, call,
                    state.get(ValueLayout.JAVA_INT, ERRNO_AT)));
        return result;
    }
}
