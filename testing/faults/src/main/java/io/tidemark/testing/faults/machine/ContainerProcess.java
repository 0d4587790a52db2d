package io.tidemark.testing.faults.machine;

import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import org.testcontainers.containers.ContainerState;

/** A process in a container. Its output goes to a file of this machine, and its pid is that within the container. */
final class ContainerProcess extends Process {
    /**
     * The engine can neither signal a command nor close its input reliably. So the input is a pipe from a second
     * process that writes nothing, and both pids come first, on stderr.
     */
    private static final String WRAPPER = """
            exec 0< <(exec tail --pid=$$ -f /dev/null 2> /dev/null)
            echo $$ $! >&2
            exec "$@" 2>&1
            """;
    /** Stands for the exit code if the connection to the engine has failed. */
    private static final int UNKNOWN_EXIT_CODE = -1;

    private final ContainerState container;
    private final CompletableFuture<Integer> exitCode;
    private final long pid;
    private final long inputPid;

    private ContainerProcess(ContainerState container, CompletableFuture<Integer> exitCode, long pid,
            long inputPid) {
        this.container = container;
        this.exitCode = exitCode;
        this.pid = pid;
        this.inputPid = inputPid;
    }

    /** Collects the first line that is written to it. */
    private static final class FirstLine extends OutputStream {
        private final StringBuilder text = new StringBuilder();
        private final CompletableFuture<String> line = new CompletableFuture<>();

        @Override
        public void write(int character) {
            if (character == '\n')
                line.complete(text.toString());
            else if (!line.isDone())
                text.append((char) character);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            for (int i = offset; i < offset + length; i++)
                write(bytes[i]);
        }
    }

    static ContainerProcess start(ContainerState container, List<String> command,
            Map<String, String> environment,
            Path output) throws IOException {
        List<String> wrapped = new ArrayList<>(List.of("bash", "-c", WRAPPER, "bash"));
        wrapped.addAll(command);
        // Unlike a channel, this stream survives an interrupt of the thread that writes.
        OutputStream file = new FileOutputStream(output.toFile(), true);
        file.write(("--- " + command.getLast() + "\n").getBytes(StandardCharsets.UTF_8));
        FirstLine pids = new FirstLine();
        CompletableFuture<Integer> exitCode = ContainerExec.start(container, wrapped, environment, file, pids)
                .exitCode()
                .handle((code, failure) -> {
                    pids.line.completeExceptionally(
                            new IOException("Failed to start " + command.getFirst(), failure));
                    close(file);
                    return failure == null ? code : UNKNOWN_EXIT_CODE;
                });
        Scanner numbers = new Scanner(ContainerExec.await(pids.line));
        return new ContainerProcess(container, exitCode, numbers.nextLong(), numbers.nextLong());
    }

    private static void close(OutputStream file) {
        try {
            file.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends a signal such as STOP; a process that has ended ignores it. */
    void signal(String name) {
        signal(name, pid);
    }

    private void signal(String name, long to) {
        try {
            if (isAlive() && container.getContainerId() != null)
                ContainerExec.run(container, List.of("bash", "-c", "kill -" + name + " " + to));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public long pid() {
        return pid;
    }

    @Override
    public boolean isAlive() {
        return !exitCode.isDone();
    }

    @Override
    public int waitFor() {
        return exitCode.join();
    }

    @Override
    public int exitValue() {
        if (isAlive())
            throw new IllegalThreadStateException("Process " + pid + " still runs");
        return exitCode.join();
    }

    @Override
    public void destroy() {
        signal("TERM");
    }

    @Override
    public Process destroyForcibly() {
        signal("KILL");
        return this;
    }

    /** Returns a stream that discards what is written; closing it ends the input of the process. */
    @Override
    public OutputStream getOutputStream() {
        return new FilterOutputStream(OutputStream.nullOutputStream()) {
            @Override
            public void close() {
                signal("KILL", inputPid);
            }
        };
    }

    @Override
    public InputStream getInputStream() {
        return InputStream.nullInputStream();
    }

    @Override
    public InputStream getErrorStream() {
        return InputStream.nullInputStream();
    }
}
