package io.tidemark.testing.system.migration;

import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.ServerCluster;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;

/**
 * Gives the logs of three Kafka nodes a history. The seed chooses the configs, the steps and their order, but not when
 * Kafka rolls, compacts and deletes segments.
 */
final class KafkaAging {
    private static final int STEPS = 800;

    /** How long the cleaners get for the backlog. */
    private static final int COMPACTION_MS = 2_500;

    private final ServerCluster kafka;
    private final Admin admin;
    private final ClusterControls controls;
    private final SplittableRandom random;
    private List<AgedTopic> written = Stream.of(AgedTopic.values()).filter(each -> each != AgedTopic.BACKLOG)
            .toList();

    KafkaAging(ServerCluster kafka, Admin admin, SplittableRandom random) {
        this.kafka = kafka;
        this.admin = admin;
        this.controls = new ClusterControls(kafka, admin);
        this.random = random;
    }

    /** Afterwards Kafka neither compacts nor deletes, and a transaction may be open. */
    void run() throws Exception {
        CreatedTopics.createAll(kafka.bootstrapServers(),
                Stream.of(AgedTopic.values()).map(each -> each.toNewTopic(random)).toList(), Map.of());
        try (AgingClients clients = new AgingClients(kafka.bootstrapServers(), random)) {
            admin.alterConsumerGroupOffsets(AgingClients.GROUPS.getFirst(), clients.position(anyPartition()))
                    .all().get();
            for (String topic : ClusterControls.INTERNAL_TOPICS)
                controls.configure(List.of(topic), AgedTopic.smallSegments(random));
            runWithCrash(clients);
            controls.configure(List.of(AgedTopic.FORMER_TABLE.topic()), Map.of("cleanup.policy", "delete"));
            written = written.stream().filter(each -> each != AgedTopic.EXPIRED).toList();
            runWithCrash(clients);
            clients.endAllTransactions();
            clients.flush();
            controls.configure(List.of(AgedTopic.BACKLOG.topic()), Map.of("cleanup.policy", "compact"));
            Pause.ms(COMPACTION_MS);
            controls.pauseCleanup();
            // This leaves Tidemark's cleaner something to remove.
            for (int i = 0; i < 20; i++)
                clients.write(AgedTopic.TABLE);
            if (random.nextBoolean())
                clients.writeInTransaction(any(written));
        }
    }

    private void runWithCrash(AgingClients clients) throws Exception {
        int crashAt = random.nextInt(STEPS / 8, STEPS * 3 / 8);
        for (int step = 0; step < STEPS / 2; step++) {
            if (step == crashAt)
                crash(clients);
            step(clients);
            if (step % 4 == 0)
                clients.writeHastily(AgedTopic.BACKLOG);
        }
    }

    private void crash(AgingClients clients) throws Exception {
        int node = any(kafka.nodes());
        for (int i = 0; i < 50; i++)
            clients.writeHastily(any(written));
        kafka.process(node).kill();
        kafka.launch(node);
    }

    private void step(AgingClients clients) throws InterruptedException {
        int choice = random.nextInt(100);
        if (choice < 12)
            clients.writeHastily(any(written));
        else if (choice < 36)
            clients.write(any(written));
        else if (choice < 62)
            clients.writeInTransaction(any(written));
        else if (choice < 80)
            clients.endTransaction();
        else if (choice < 81)
            clients.replaceProducer();
        else if (choice < 93)
            attempt(admin
                    .alterConsumerGroupOffsets(any(AgingClients.GROUPS), clients.position(anyPartition()))
                    .all());
        else if (choice < 94)
            attempt(admin.deleteConsumerGroups(List.of(any(AgingClients.GROUPS))).all());
        else if (choice < 96)
            deleteRecords(clients);
        else
            moveLeader();
    }

    private void deleteRecords(AgingClients clients) throws InterruptedException {
        TopicPartition partition = any(any(List.of(AgedTopic.EVENTS, AgedTopic.WINDOW)).partitions());
        long before = Math.max(0, clients.acknowledged(partition) - random.nextInt(200));
        attempt(admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(before))).all());
    }

    /** Sometimes this removes a replica. The next move adds it again, and it copies the log with its gaps. */
    private void moveLeader() throws InterruptedException {
        TopicPartition offsets = new TopicPartition(Topic.GROUP_METADATA_TOPIC_NAME, random.nextInt(3));
        TopicPartition partition = random.nextInt(5) == 0 ? offsets : anyPartition();
        List<Integer> replicas = new ArrayList<>(kafka.nodes());
        Collections.shuffle(replicas, random);
        attempt(controls.reassign(List.of(partition), replicas.subList(0, random.nextInt(4) == 0 ? 2 : 3)));
        attempt(controls.elect(List.of(partition)));
    }

    /** The comparisons begin with what Kafka serves in the end, so they do not depend on the outcome. */
    private static void attempt(KafkaFuture<?> request) throws InterruptedException {
        try {
            request.get();
        } catch (ExecutionException refused) {
            System.out.println("Skipping a step after " + refused.getCause());
        }
    }

    private TopicPartition anyPartition() {
        return any(AgedTopic.allPartitions());
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
