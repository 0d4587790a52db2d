package io.tidemark.deploy;

import io.tidemark.cli.ConsoleCommand;
import io.tidemark.cli.StandardOutput;
import io.tidemark.common.peer.HostNames;
import io.tidemark.deploy.container.ConflictingSettings;
import io.tidemark.deploy.node.NodeCommand;
import io.tidemark.deploy.node.NodeProcess;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/**
 * The program {@code tidemark}: runs the command of the command line and exits with its exit code. {@link Commands} names
 * the commands.
 */
@Command(name = "tidemark", description = "Runs and inspects Tidemark, a log cluster for Kafka clients.", versionProvider = Version.class, mixinStandardHelpOptions = true, scope = ScopeType.INHERIT)
public final class Tidemark extends ConsoleCommand {
    /** When this environment variable is set and not empty, a failure shows its stack trace. */
    static final String DEBUG_VARIABLE = "TIDEMARK_DEBUG";

    @Option(names = "--debug", scope = ScopeType.INHERIT, description = "Show the stack trace of a failure, as does a non-empty "
            + DEBUG_VARIABLE + ".")
    private boolean debug;

    public static void main(String[] args) {
        HostNames.shortenCaches();
        PrintWriter out = new StandardOutput(System.out);
        PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
        if (ProcessText.isGarbled(args)) {
            err.println("tidemark: An argument has characters that the locale lacks; set LC_ALL=C.UTF-8.");
            System.exit(ExitCode.USAGE);
        }
        int exitCode = run(args, System.getenv(), out, err);
        if (ProcessText.isOutputLost(out)) {
            err.println("tidemark: Failed to write all of the output; check whether its disk is full.");
            exitCode = Math.max(exitCode, ExitCode.SOFTWARE);
        }
        System.exit(exitCode);
    }

    /** Runs one command line; the caller flushes {@code out}. */
    public static int run(String[] args, Map<String, String> environment, PrintWriter out, PrintWriter err) {
        boolean isDebugging = !environment.getOrDefault(DEBUG_VARIABLE, "").isEmpty();
        if (args.length == 2 && args[0].equals(NodeCommand.NAME) && !args[1].startsWith("-"))
            return runNode(args[1], isDebugging, out, err);
        CommandLine kafkaTool = args.length == 0 ? null
                : KafkaTools.find(args[0], out, err, new ErrorReporter(() -> isDebugging));
        if (kafkaTool != null)
            return kafkaTool.execute(SingleDashOptions.normalize(kafkaTool.getCommandSpec(),
                    Arrays.copyOfRange(args, 1, args.length)));
        Tidemark tidemark = new Tidemark();
        ErrorReporter errorReporter = new ErrorReporter(() -> tidemark.debug || isDebugging);
        CommandLine commandLine = new CommandLine(tidemark);
        Commands.addCalled(commandLine, CommandPath.firstWord(List.of(args)));
        CommandPath path = CommandPath.of(commandLine, List.of(args));
        return commandLine.setCaseInsensitiveEnumValuesAllowed(true)
                .setExpandAtFiles(false)
                .setOut(out)
                .setErr(err)
                .setParameterExceptionHandler((error, parsed) -> path.hasUnknownCommand()
                        ? errorReporter.reportUnknownCommand(path, error)
                        : errorReporter.handleParseException(error, parsed))
                .setExecutionExceptionHandler(errorReporter)
                .execute(path.arguments().toArray(String[]::new));
    }

    /**
     * Runs a node without the parser of command lines: the AOT cache cannot hold its classes, and loading them would
     * take a quarter of a node's start.
     */
    private static int runNode(String file, boolean isDebugging, PrintWriter out, PrintWriter err) {
        try {
            new NodeProcess(Path.of(file), Map.of(), out).run();
            return ExitCode.OK;
        } catch (Exception e) {
            new ErrorReporter(() -> isDebugging).report(err, "tidemark " + NodeCommand.NAME, e);
            return e instanceof ConflictingSettings ? ExitCode.USAGE : ExitCode.SOFTWARE;
        }
    }

    /** Fails, since a command is required. */
    @Override
    public Integer call() {
        throw usageError("No command was given");
    }
}
