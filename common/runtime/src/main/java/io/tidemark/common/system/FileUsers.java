package io.tidemark.common.system;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.nio.channels.FileChannel;
import java.nio.file.Files;

/** Asks Linux who else can reach a file, for which Java has no method. Safe on any thread. */
final class FileUsers {
    private static final int F_SETSIG = 10;
    private static final int F_SETLEASE = 1024;
    private static final int F_WRLCK = 1;
    private static final int F_UNLCK = 2;
    /** Ignored by default. The holder of a lease gets a signal when the file is opened, and SIGIO would end the process. */
    private static final int SIGURG = 23;

    private static final MethodHandle FCNTL = linkFcntl();

    private FileUsers() {}

    /**
     * Returns whether a file has no name left, and is open only through this channel in all processes. Only then does the
     * system grant a write lease. Returns false wherever it does not tell.
     */
    static boolean isLastUser(FileChannel channel) {
        int descriptor = PageCache.descriptorOf(channel);
        return descriptor != PageCache.NO_DESCRIPTOR && hasNoName(descriptor)
                && fcntl(descriptor, F_SETSIG, SIGURG) && fcntl(descriptor, F_SETLEASE, F_WRLCK)
                && fcntl(descriptor, F_SETLEASE, F_UNLCK);
    }

    private static boolean hasNoName(int descriptor) {
        try {
            return (int) Files.getAttribute(OsDisk.PROCFS.resolve("self/fd/" + descriptor),
                    "unix:nlink") == 0;
        } catch (IOException unknown) {
            return false;
        }
    }

    private static boolean fcntl(int descriptor, int command, int argument) {
        try {
            return (int) FCNTL.invokeExact(descriptor, command, argument) == 0;
        } catch (Throwable impossible) {
            throw new IllegalStateException("a system call failed", impossible);
        }
    }

    @SuppressWarnings("restricted") // The launcher allows it.
    private static MethodHandle linkFcntl() {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow("fcntl"),
                FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT),
                Linker.Option.firstVariadicArg(2));
    }
}
