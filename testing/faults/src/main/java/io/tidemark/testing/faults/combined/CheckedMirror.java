package io.tidemark.testing.faults.combined;

import io.tidemark.testing.faults.machine.ClusterEndpoint;
import io.tidemark.testing.faults.machine.ClusterUser;
import io.tidemark.testing.faults.machine.Machines;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.TopicConfig;

/** A mirror that runs through all faults. In the end it is promoted, and its copies are compared with their sources. */
record CheckedMirror(String name, Machines machines, ClusterEndpoint source, ClusterEndpoint target,
        List<NewTopic> topics) {
    private static final String PATIENCE = "2m";

    /** Creates the mirror, and waits until it copies. */
    void create(String... options) throws IOException {
        List<String> arguments = new ArrayList<>(
                List.of("--from", source.bootstrapServers(), "--command-config",
                        source.clientFile(ClusterUser.MIRROR)));
        arguments.addAll(List.of(options));
        run("create", arguments);
        run("status", List.of("--wait", PATIENCE));
    }

    /**
     * Promotes the mirror, whose source has no clients any more. Killed ones may still count as members of groups.
     *
     * @return the number of records that were compared
     * @throws IOException if that fails, or a copy differs
     */
    int promoteAndCompare() throws IOException {
        run("promote", List.of("--yes", "--accept-members", "--wait", PATIENCE));
        int records = 0;
        for (NewTopic topic : topics) {
            boolean isCompacted = topic.configs().containsValue(TopicConfig.CLEANUP_POLICY_COMPACT);
            TopicContent original = TopicContent.read(source, topic.name(), isCompacted);
            Optional<String> difference = original
                    .differenceTo(TopicContent.read(target, topic.name(), isCompacted));
            if (difference.isPresent())
                throw new IOException(topic.name() + " differs: " + difference.get());
            records += original.size();
        }
        return records;
    }

    private void run(String subcommand, List<String> options) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("mirror", subcommand, name, "--bootstrap-server",
                target.bootstrapServers(), "--target-config", target.clientFile(ClusterUser.ADMIN)));
        arguments.addAll(options);
        String failure = machines.run(1, arguments);
        if (failure != null)
            throw new IOException(failure);
    }
}
