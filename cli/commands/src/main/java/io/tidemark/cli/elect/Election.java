package io.tidemark.cli.elect;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Gatherers;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ElectionNotNeededException;

/** Elects leaders for a list of partitions. */
final class Election {
    /** The most partitions in a request; a controller refuses a larger one in part. */
    private static final int BATCH = 5_000;

    private Election() {}

    /** The result for one partition; there is no problem if it has the leader that was wanted. */
    record Outcome(Candidate candidate, Optional<String> problem) {
        boolean isElected() {
            return problem.isEmpty();
        }
    }

    static List<Outcome> run(ClusterClient clusterClient, ElectionType type, List<Candidate> candidates)
            throws CommandException {
        Map<TopicPartition, Optional<Throwable>> results = new HashMap<>();
        for (List<TopicPartition> batch : candidates.stream().map(Candidate::partition)
                .gather(Gatherers.windowFixed(BATCH)).toList())
            results.putAll(clusterClient
                    .await(clusterClient.admin().electLeaders(type, new LinkedHashSet<>(batch))
                            .partitions()));
        List<Outcome> outcomes = new ArrayList<>();
        for (Candidate each : candidates)
            outcomes.add(new Outcome(each, results.getOrDefault(each.partition(), Optional.empty())
                    .filter(problem -> !(problem instanceof ElectionNotNeededException))
                    .map(problem -> String.valueOf(clusterClient.failure(problem).getMessage()))));
        return outcomes;
    }
}
