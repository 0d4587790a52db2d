package io.tidemark.broker.registry.store;

import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.status.RegistryProblem;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/** What {@code cluster status} says about {@code _schemas}, beyond what it says about any topic. */
public final class StoreProblems {

    static final RegistryProblem TOO_LARGE = problem("The topic _schemas does not fit into a broker's heap.",
            "Its schema registry gets no new schemas, accepts no changes, and has no schemas after a restart.",
            "Restart the brokers with a larger heap, or with a higher memory.budget.schemas.bytes if the heap has room.",
            true);
    private static final RegistryProblem RETENTION = problem("The topic _schemas has cleanup.policy=delete.",
            "Retention will delete schemas, and the schema registry accepts no changes.",
            "Set its cleanup.policy to compact.", true);
    private static final RegistryProblem PARTITIONS = problem(
            "The topic _schemas has more than one partition.",
            "The schema registry reads only the first, and accepts no changes.",
            "Save its records, create it again with one partition and cleanup.policy=compact, and copy them back.",
            true);
    private static final RegistryProblem FORBIDDEN = problem("A broker may not read the topic _schemas.",
            "Its schema registry gets no new schemas, and accepts no changes.",
            "Allow the brokers Read and Write on the topic.", true);
    private static final RegistryProblem INVALID_RECORDS = problem(
            "The topic _schemas has records that are malformed, or that give an id to a second schema.",
            "Schemas may be missing, or records may be read with the wrong one.",
            "Stop other writers of the topic. The brokers' logs name the records.", false);

    private StoreProblems() {}

    /** Returns none unless this node uses the registry, since the topic may be another registry's. Safe on any thread. */
    public static List<RegistryProblem> of(SchemaStore store, ReplicatedSchemaLog log) {
        SchemaTopic topic = log.topic();
        TopicImage image = topic.image();
        List<RegistryProblem> problems = new ArrayList<>();
        if (image == null || !store.isStarted())
            return problems;
        if (store.isTooLarge())
            problems.add(TOO_LARGE);
        if (!topic.isOnlyCompacted())
            problems.add(RETENTION);
        if (image.partitions().size() > 1)
            problems.add(PARTITIONS);
        if (log.readError() == Errors.TOPIC_AUTHORIZATION_FAILED)
            problems.add(FORBIDDEN);
        if (store.invalidRecords() > 0)
            problems.add(INVALID_RECORDS);
        return problems;
    }

    /** Adds their metric, if this node uses the registry. */
    public static void addMetrics(MetricPage page, SchemaStore store, ReplicatedSchemaLog log) {
        if (store.isStarted())
            page.gauge("tidemark_registry_topic_problems",
                    "Problems of _schemas that prevent changes: settings, missing rights, or its size.")
                    .add(of(store, log).stream().filter(RegistryProblem::getRefusesChanges).count());
    }

    private static RegistryProblem problem(String cause, String effect, String remedy,
            boolean refusesChanges) {
        return RegistryProblem.newBuilder().setCause(cause).setEffect(effect).setRemedy(remedy)
                .setRefusesChanges(refusesChanges).build();
    }
}
