package io.tidemark.testing.system.rehearsal;

import io.tidemark.testing.cluster.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The process that writes one library's topic and reads it in a group. Its history continues across restarts. */
final class ShopApplication {
    private static final int STOP_TIMEOUT_S = 10;

    private final ApplicationLibrary library;
    private final Command program;
    private final Path directory;
    private final int firstNumber;
    private final List<Process> runs = new ArrayList<>();

    ShopApplication(ApplicationLibrary library, Command program, ShopLogin login, Path directory,
            int firstNumber) {
        this.library = library;
        this.program = program.withEnvironment(login.environment(library.mechanism)).with(
                login.bootstrapServers(),
                library.topic());
        this.directory = directory;
        this.firstNumber = firstNumber;
    }

    ApplicationLibrary library() {
        return library;
    }

    void start() throws IOException {
        runs.add(program.with(Integer.toString(history().nextNumber())).start(file(runs.size(), "history"),
                file(runs.size(), "log")));
    }

    /** Lets the reader leave its group. */
    void stop() throws IOException, InterruptedException {
        runs.getLast().getOutputStream().close();
        if (!runs.getLast().waitFor(STOP_TIMEOUT_S, TimeUnit.SECONDS))
            kill();
    }

    void kill() {
        runs.forEach(each -> each.destroyForcibly().onExit().join());
    }

    ApplicationHistory history() throws IOException {
        List<String> lines = new ArrayList<>();
        for (int run = 0; run < runs.size(); run++) {
            String text = Files.readString(file(run, "history"));
            text.substring(0, text.lastIndexOf('\n') + 1).lines().forEach(lines::add);
        }
        return ApplicationHistory.parse(firstNumber, lines);
    }

    private Path file(int run, String extension) {
        return directory.resolve("%s-%d.%s".formatted(library, run + 1, extension));
    }
}
