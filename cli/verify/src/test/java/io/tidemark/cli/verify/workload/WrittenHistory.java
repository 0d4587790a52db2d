package io.tidemark.cli.verify.workload;

import io.tidemark.cli.verify.history.HistoryClient;
import io.tidemark.cli.verify.history.HistoryReader;
import io.tidemark.cli.verify.history.HistoryWriter;
import io.tidemark.cli.verify.history.Operation;
import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.common.admin.CommandException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The history of one client in a directory, and what it says. */
final class WrittenHistory implements AutoCloseable {
    private final Path directory;
    private final HistoryWriter writer;
    private final ClientHistory client;

    WrittenHistory(Path directory) throws IOException {
        this.directory = directory;
        writer = new HistoryWriter(directory.resolve("test" + HistoryReader.FILE_SUFFIX));
        client = new ClientHistory(writer, new HistoryClient("test", 1, true, -1, true, "g"), new Tally());
    }

    ClientHistory client() {
        return client;
    }

    /** Returns the operations of a kind; those without an end come last. */
    List<Operation> operations(OperationKind kind) throws CommandException {
        List<Operation> found = new ArrayList<>();
        HistoryReader.read(directory, operation -> {
            if (operation.kind() == kind)
                found.add(operation);
        });
        return found;
    }

    @Override
    public void close() throws IOException {
        writer.close();
    }
}
