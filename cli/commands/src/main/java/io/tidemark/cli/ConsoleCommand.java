package io.tidemark.cli;

import io.tidemark.common.admin.text.ConsoleText;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command that prints to the streams of its command line, and returns the exit code. */
public abstract class ConsoleCommand implements Callable<Integer> {
    @Spec
    protected CommandSpec spec;

    protected final PrintWriter out() {
        return spec.commandLine().getOut();
    }

    protected final PrintWriter err() {
        return spec.commandLine().getErr();
    }

    /** Returns the exception for an invalid command line. */
    protected final ParameterException usageError(String sentence) {
        return new ParameterException(spec.commandLine(), sentence);
    }

    /** Prints warnings, which may contain names from the cluster. */
    protected final void warn(List<String> sentences) {
        sentences.forEach(each -> err().println("Warning: " + ConsoleText.sanitize(each)));
    }
}
