package io.tidemark.deploy;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Detects text that was lost on its way into this process or out of it, which the JVM does not report. */
final class ProcessText {
    private static final int REPLACEMENT_CHARACTER = 0xFFFD;
    // The bits of st_mode.
    private static final int FILE_TYPE = 0xF000;
    private static final int PIPE = 0x1000;
    private static final int SOCKET = 0xC000;

    private ProcessText() {}

    /** Returns whether the arguments had characters that the encoding of the locale lacks. */
    static boolean isGarbled(String[] args) {
        return !StandardCharsets.UTF_8.name().equals(System.getProperty("native.encoding"))
                && String.join("", args).indexOf(REPLACEMENT_CHARACTER) >= 0;
    }

    /** Flushes stdout, and returns whether a write has failed. A reader such as {@code head} may leave early. */
    static boolean isOutputLost(PrintWriter stdout) {
        if (!stdout.checkError())
            return false;
        try {
            int type = (int) Files.getAttribute(Path.of("/dev/stdout"), "unix:mode") & FILE_TYPE;
            return type != PIPE && type != SOCKET;
        } catch (IOException _) {
            return true;
        }
    }
}
