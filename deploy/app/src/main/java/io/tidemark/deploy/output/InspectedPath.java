package io.tidemark.deploy.output;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.system.OsDisk;
import io.tidemark.replication.inspect.LogTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A path from the command line, with links resolved. */
public record InspectedPath(Path path, boolean isDirectory) {
    /** Resolves a path; fails if it does not exist. */
    public static InspectedPath of(Path named) throws IOException {
        Path path = named.toRealPath();
        return new InspectedPath(path, Files.isDirectory(path));
    }

    /** Returns the partitions in the directory. */
    public LogTree tree() throws CommandException, IOException {
        if (!isDirectory)
            throw new CommandException(path + " is not a directory");
        return LogTree.of(OsDisk.INSTANCE, path);
    }
}
