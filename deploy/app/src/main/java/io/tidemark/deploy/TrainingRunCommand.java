package io.tidemark.deploy;

import io.tidemark.cli.ConsoleCommand;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Runs several command lines in one process. While the JVM records what it loads, this makes one cache for all of them;
 * {@code bin/make-class-cache} uses it.
 */
@Command(name = "training-run", hidden = true, description = "Runs several command lines in one process.", footer = {
    "", "Example:", "  tidemark training-run -- --help 'topics list'"})
final class TrainingRunCommand extends ConsoleCommand {
    @Parameters(paramLabel = "COMMAND", arity = "1..*", description = "A command line, as one argument.")
    private List<String> commandLines;

    /** Returns the highest exit code. */
    @Override
    public Integer call() {
        int highest = 0;
        for (String line : commandLines) {
            int exitCode = Tidemark.run(line.split(" "), System.getenv(), out(),
                    err());
            highest = Math.max(highest, exitCode);
        }
        return highest;
    }
}
