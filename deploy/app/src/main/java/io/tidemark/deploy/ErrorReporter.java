package io.tidemark.deploy;

import io.tidemark.cli.OptionHints;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.config.key.NearestName;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Reports a command's error to the operator: one sentence on stderr that begins with the command's name. The exit code
 * is 2 for an invalid command line and 1 for anything else, unless the command declares another one. The stack trace is
 * printed only if debugging is on.
 */
final class ErrorReporter implements IParameterExceptionHandler, IExecutionExceptionHandler {
    static final int EXIT_BAD_ARGUMENT = 2;

    private final BooleanSupplier debug;

    ErrorReporter(BooleanSupplier debug) {
        this.debug = debug;
    }

    @Override
    public int handleParseException(ParameterException error, String[] args) {
        CommandLine command = error.getCommandLine();
        String name = command.getCommandSpec().qualifiedName();
        String sentence = error instanceof UnmatchedArgumentException unmatched ? describe(unmatched)
                : withoutFullStop(oneLine(error)) + missingDashHint(error, args);
        print(command.getErr(), "%s: %s; see '%s --help'.".formatted(name, sentence, name),
                error);
        return EXIT_BAD_ARGUMENT;
    }

    /** The parser skips an unknown command, and may fail on a later word. */
    int reportUnknownCommand(CommandPath path, ParameterException error) {
        String name = path.command().getCommandSpec().qualifiedName();
        String word = path.rest().getFirst();
        print(path.command().getErr(),
                "%s: unknown command or argument '%s'%s; see '%s --help'.".formatted(name,
                        ConsoleText.sanitize(word), CommandSuggestions.hint(path.command(), path.rest()),
                        name),
                error);
        return EXIT_BAD_ARGUMENT;
    }

    @Override
    public int handleExecutionException(Exception failure, CommandLine command, ParseResult parsed) {
        String name = command.getCommandSpec().qualifiedName();
        report(command.getErr(), name, failure);
        return command.getCommandSpec().exitCodeOnExecutionException();
    }

    /** Reports that a command has failed, and why. */
    void report(PrintWriter err, String command, Exception failure) {
        String sentence = withoutFullStop(oneLine(failure));
        print(err, command + ": " + sentence + (sentence.endsWith("?") ? "" : "."), failure);
    }

    private void print(PrintWriter err, String sentence, Exception failure) {
        err.println(sentence);
        if (debug.getAsBoolean())
            failure.printStackTrace(err);
        err.flush();
    }

    /** picocli reads {@code -partitions} as {@code -p artitions}. */
    private static String missingDashHint(ParameterException error, String[] args) {
        return Stream.of(args).filter(each -> each.length() > 2 && each.substring(2).equals(error.getValue()))
                .map(each -> "-" + each)
                .filter(error.getCommandLine().getCommandSpec().optionsMap()::containsKey)
                .findFirst().map(each -> " (did you mean '" + each + "'?)").orElse("");
    }

    private static String describe(UnmatchedArgumentException error) {
        String first = error.getUnmatched().getFirst();
        String kind = error.isUnknownOption() ? "unknown option" : "unknown command or argument";
        return "%s '%s'%s".formatted(kind, first, hint(error, first));
    }

    private static String hint(UnmatchedArgumentException error, String first) {
        String option = first.contains("=") ? first.substring(0, first.indexOf('=')) : first;
        String hint = hints(error.getCommandLine().getCommandSpec()).get(option);
        if (hint != null)
            return " (" + hint + ")";
        // picocli compares pairs of letters, of which a swap changes three.
        Optional<String> nearest = NearestName.of(first, error.getCommandLine().getSubcommands().keySet());
        return Stream.concat(nearest.stream(), error.getSuggestions().stream())
                .filter(each -> HarmlessWords.contains(error.getCommandLine(), each)).findFirst()
                .map(each -> " (did you mean '" + each + "'?)").orElse("");
    }

    private static Map<String, String> hints(CommandSpec command) {
        if (command.userObject() instanceof OptionHints own)
            return own.optionHints();
        Map<String, String> ofMixins = new HashMap<>();
        command.mixins().values().forEach(each -> ofMixins.putAll(hints(each)));
        return ofMixins;
    }

    /**
     * An exception's message on one line, without characters that a terminal would interpret: a cluster may have
     * written it. Its class name if it has none.
     */
    private static String oneLine(Throwable failure) {
        String message = failure.getMessage();
        String text = message == null || message.isBlank() ? failure.getClass().getSimpleName() : message;
        return ConsoleText.sanitize(text.strip().replaceAll("\\s*\\R\\s*", " "));
    }

    private static String withoutFullStop(String sentence) {
        return sentence.endsWith(".") ? sentence.substring(0, sentence.length() - 1) : sentence;
    }
}
