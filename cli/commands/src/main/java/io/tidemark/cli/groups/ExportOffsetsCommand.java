package io.tidemark.cli.groups;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.groups.StoredOffsets;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Prints the committed offsets of a group in the form that {@code groups reset --file} reads. */
@Command(name = "export", description = "Prints the committed offsets of a group, a JSON object per line, for 'groups reset "
        + "--file'.", footer = {
            "", "Example:", "  tidemark groups export billing > billing.jsonl"})
final class ExportOffsetsCommand extends ConnectingCommand {
    @Parameters(paramLabel = "NAME")
    private String name;

    @Override
    public Integer call() throws CommandException {
        Map<TopicPartition, OffsetAndMetadata> committed = options
                .query(client -> StoredOffsets.of(client, name).read());
        if (committed.isEmpty())
            throw new CommandException(
                    "The group '" + name + "' has no offsets; 'tidemark groups list' lists them");
        OffsetLines.write(committed, out());
        return 0;
    }
}
