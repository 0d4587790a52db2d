package io.tidemark.testing.faults.machine;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.InspectExecResponse;
import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.StreamType;
import io.tidemark.testing.cluster.Pause;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.testcontainers.containers.ContainerState;

/** A command that runs in a container. A thread of the engine's client passes its output on. */
final class ContainerExec extends ResultCallback.Adapter<Frame> {
    /** Longer than any command of the distribution waits for a cluster. */
    private static final Duration ENDS_WITHIN = Duration.ofMinutes(5);
    private static final int POLL_MS = 20;
    /** How often the engine is asked for the exit code, which it may learn after the end of the output. */
    private static final int MAX_POLLS = 1_500;

    private final DockerClient engine;
    private final String id;
    private final OutputStream out;
    private final OutputStream err;
    private final CompletableFuture<Integer> exitCode = new CompletableFuture<>();

    private ContainerExec(DockerClient engine, String id, OutputStream out, OutputStream err) {
        this.engine = engine;
        this.id = id;
        this.out = out;
        this.err = err;
    }

    static ContainerExec start(ContainerState container, List<String> command,
            Map<String, String> environment,
            OutputStream out, OutputStream err) throws IOException {
        DockerClient engine = container.getDockerClient();
        try {
            String id = engine.execCreateCmd(container.getContainerId())
                    .withCmd(command.toArray(String[]::new))
                    .withEnv(environment.entrySet().stream()
                            .map(each -> each.getKey() + "=" + each.getValue()).toList())
                    .withAttachStdout(true).withAttachStderr(true).exec().getId();
            return engine.execStartCmd(id).exec(new ContainerExec(engine, id, out, err));
        } catch (RuntimeException e) {
            throw new IOException(
                    "Failed to run " + command.getFirst() + " in a container: " + e.getMessage(), e);
        }
    }

    /** Runs a command to its end. */
    static CommandResult run(ContainerState container, List<String> command) throws IOException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        int exitCode = start(container, command, Map.of(), output, output).awaitExit();
        return new CommandResult(exitCode, output.toString(StandardCharsets.UTF_8));
    }

    /** Completes when the command has ended, and exceptionally if the connection to the engine has failed. */
    CompletableFuture<Integer> exitCode() {
        return exitCode;
    }

    int awaitExit() throws IOException {
        return await(exitCode);
    }

    /** Waits for something that a command brings about. */
    static <T> T await(CompletableFuture<T> result) throws IOException {
        try {
            return result.get(ENDS_WITHIN.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while waiting for a container");
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("A command in a container has no result: " + e, e);
        }
    }

    @Override
    public void onNext(Frame frame) {
        try {
            (frame.getStreamType() == StreamType.STDERR ? err : out).write(frame.getPayload());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void onError(Throwable failure) {
        exitCode.completeExceptionally(failure);
        super.onComplete();
    }

    /** The exit code comes first, since the end of the stream interrupts this thread. */
    @Override
    public void onComplete() {
        try {
            exitCode.complete(readExitCode());
        } catch (InterruptedException | RuntimeException e) {
            exitCode.completeExceptionally(e);
        }
        super.onComplete();
    }

    private int readExitCode() throws InterruptedException {
        for (int polls = 0; polls < MAX_POLLS; polls++) {
            InspectExecResponse state = engine.inspectExecCmd(id).exec();
            if (!state.isRunning() && state.getExitCodeLong() != null)
                return state.getExitCodeLong().intValue();
            Pause.ms(POLL_MS);
        }
        throw new IllegalStateException("The engine has closed the output of a command that still runs");
    }
}
