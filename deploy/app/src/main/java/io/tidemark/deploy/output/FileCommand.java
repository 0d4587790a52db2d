package io.tidemark.deploy.output;

import io.tidemark.cli.ConsoleCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.system.IoReason;
import java.io.IOException;

/** A command that works on a node's files without the node, and explains a failure to read or write them. */
public abstract class FileCommand extends ConsoleCommand {
    /** Runs the command, and returns its exit code. */
    protected abstract int run() throws CommandException, IOException;

    @Override
    public final Integer call() throws CommandException {
        try {
            return run();
        } catch (IOException e) {
            throw new CommandException(IoReason.of(e), e);
        }
    }
}
