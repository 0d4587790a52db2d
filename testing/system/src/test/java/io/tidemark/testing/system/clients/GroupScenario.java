package io.tidemark.testing.system.clients;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.FencedInstanceIdException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.UnreleasedInstanceIdException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/**
 * The steps and checks of scenarios with one group and a topic of the same name. It runs with any release of Kafka's
 * client from 2.8 on and nothing else on the class path, so it uses no library for assertions.
 */
final class GroupScenario {
    private static final int PARTITIONS = 4;
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Admin admin;
    private final String servers;
    private final String name;
    private final boolean revokesDuringPolls;
    private final List<KafkaConsumer<String, String>> members = new ArrayList<>();

    /**
     * @param revokesDuringPolls whether the client's background thread may revoke a partition whose fetch a poll is
     *     collecting, which fails that poll with any broker (KAFKA-20106, KAFKA-20332)
     */
    GroupScenario(Admin admin, String servers, String name, boolean revokesDuringPolls) throws Exception {
        this.revokesDuringPolls = revokesDuringPolls;
        this.admin = admin;
        this.servers = servers;
        this.name = name;
        createTopic(name);
    }

    /** Members join, commit and leave, and an admin client sees them. */
    void rebalance(String protocol) throws Exception {
        KafkaConsumer<String, String> first = join(protocol, null);
        KafkaConsumer<String, String> second = join(protocol, null);
        requireEqual(2, admin.describeConsumerGroups(List.of(name)).all().get().values().iterator().next()
                .members().size());
        TopicPartition moved = second.assignment().iterator().next();
        second.commitSync(Map.of(moved, new OffsetAndMetadata(7)));
        leave(second);
        awaitBalance(PARTITIONS);
        requireEqual(7L, committed(first, moved));
    }

    /** A static member restarts and keeps its partitions, while the other member stays in its generation. */
    void restartStatic(String before, String after) {
        KafkaConsumer<String, String> other = join("classic", "other");
        KafkaConsumer<String, String> restarted = join(before, "restarted");
        Set<TopicPartition> owned = restarted.assignment();
        int generation = other.groupMetadata().generationId();
        leave(restarted);
        requireEqual(owned, join(after, "restarted").assignment());
        other.commitSync(Map.of(other.assignment().iterator().next(), new OffsetAndMetadata(1)));
        requireEqual(generation, other.groupMetadata().generationId());
    }

    /** Of two members with one instance id, the classic protocol fences the first; the other refuses the second. */
    void duplicateStatic(String protocol) {
        join(protocol, "same");
        requireFailure(protocol.equals("classic") ? FencedInstanceIdException.class
                : UnreleasedInstanceIdException.class, () -> {
                    consumer(protocol, "same").subscribe(List.of(name));
                    await("an error", () -> false);
                });
    }

    /** A pattern finds a topic that is created later. The coordinator matches it, or else the client. */
    void subscribeByPattern(String protocol, boolean byCoordinator) throws Exception {
        KafkaConsumer<String, String> member = consumer(protocol, null);
        if (byCoordinator)
            member.subscribe(new SubscriptionPattern(name + "(-later)?"));
        else
            member.subscribe(Pattern.compile(name + "(-later)?"));
        awaitBalance(PARTITIONS);
        createTopic(name + "-later");
        awaitBalance(2 * PARTITIONS);
    }

    /** The offset of a partition that a member has lost is refused; its producer aborts and continues. */
    void transactDuringRebalance(String protocol) {
        KafkaConsumer<String, String> first = join(protocol, null);
        ConsumerGroupMetadata outdated = first.groupMetadata();
        TopicPartition lost = join(protocol, null).assignment().iterator().next();
        TopicPartition kept = first.assignment().iterator().next();
        KafkaProducer<String, String> producer = beginTransaction();
        requireFailure(CommitFailedException.class,
                () -> producer.sendOffsetsToTransaction(Map.of(lost, new OffsetAndMetadata(3)), outdated));
        producer.abortTransaction();
        producer.beginTransaction();
        producer.sendOffsetsToTransaction(Map.of(kept, new OffsetAndMetadata(5)), first.groupMetadata());
        producer.commitTransaction();
        requireEqual(5L, committed(first, kept));
        requireEqual(-1L, committed(first, lost));
    }

    /** A second producer with the same transactional id aborts the offsets of the first one, and fences it. */
    void fenceProducer(String protocol) {
        KafkaConsumer<String, String> member = join(protocol, null);
        TopicPartition partition = new TopicPartition(name, 0);
        KafkaProducer<String, String> fenced = beginTransaction();
        fenced.sendOffsetsToTransaction(Map.of(partition, new OffsetAndMetadata(3)), member.groupMetadata());
        beginTransaction();
        requireFailure(ProducerFencedException.class, fenced::commitTransaction);
        requireEqual(-1L, committed(member, partition));
    }

    /** A classic group gets a member with the consumer protocol, and loses it again. */
    void mixProtocols() {
        KafkaConsumer<String, String> classic = join("classic", null);
        KafkaConsumer<String, String> newer = join("consumer", null);
        TopicPartition kept = classic.assignment().iterator().next();
        classic.commitSync(Map.of(kept, new OffsetAndMetadata(7)));
        leave(newer);
        requireEqual(7L, committed(join("classic", null), kept));
    }

    // ---- clients

    private void createTopic(String topic) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) 1))).all().get();
    }

    private KafkaConsumer<String, String> consumer(String protocol, @Nullable String instanceId) {
        Map<String, Object> config = new HashMap<>(
                Map.of("bootstrap.servers", servers, "group.id", name, "group.protocol", protocol,
                        "enable.auto.commit", false, "isolation.level", "read_committed",
                        "metadata.max.age.ms", 500, "enable.metrics.push", false));
        if (protocol.equals("classic"))
            config.putAll(
                    Map.of("heartbeat.interval.ms", 200, "session.timeout.ms", (int) PATIENCE.toMillis()));
        if (instanceId != null)
            config.put("group.instance.id", instanceId);
        members.add(new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer()));
        return members.getLast();
    }

    /** Adds a member, and waits until it has its share of the partitions. */
    private KafkaConsumer<String, String> join(String protocol, @Nullable String instanceId) {
        KafkaConsumer<String, String> member = consumer(protocol, instanceId);
        member.subscribe(List.of(name));
        awaitBalance(PARTITIONS);
        return member;
    }

    private void leave(KafkaConsumer<String, String> member) {
        members.remove(member);
        member.close();
    }

    private KafkaProducer<String, String> beginTransaction() {
        KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", servers, "transactional.id", name, "enable.metrics.push", false),
                new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        producer.beginTransaction();
        return producer;
    }

    private static long committed(KafkaConsumer<String, String> member, TopicPartition partition) {
        OffsetAndMetadata committed = member.committed(Set.of(partition)).get(partition);
        return committed == null ? -1 : committed.offset();
    }

    // ---- checks

    private void awaitBalance(int partitions) {
        await("equal shares of " + partitions + " partitions in one generation",
                () -> members.stream()
                        .allMatch(each -> each.assignment().size() == partitions / members.size())
                        && members.stream().flatMap(each -> each.assignment().stream()).distinct()
                                .count() == partitions
                        && members.stream().map(each -> each.groupMetadata().generationId()).distinct()
                                .count() == 1);
    }

    private void await(String what, BooleanSupplier isReached) {
        long deadlineNs = System.nanoTime() + PATIENCE.toNanos();
        do {
            if (System.nanoTime() - deadlineNs > 0)
                throw new AssertionError("Timed out waiting for " + what + ": "
                        + members.stream().map(KafkaConsumer::assignment).toList());
            members.forEach(this::poll);
        } while (!isReached.getAsBoolean());
    }

    private void poll(KafkaConsumer<String, String> member) {
        try {
            member.poll(POLL);
        } catch (IllegalStateException e) {
            boolean wasRevoked = String.valueOf(e.getMessage()).startsWith("No current assignment")
                    && Arrays.stream(e.getStackTrace())
                            .anyMatch(each -> each.getClassName().endsWith(".FetchCollector"));
            if (!(revokesDuringPolls && wasRevoked))
                throw e;
        }
    }

    private static void requireEqual(Object expected, Object actual) {
        if (!expected.equals(actual))
            throw new AssertionError("Expected " + expected + " but got " + actual);
    }

    private static void requireFailure(Class<? extends RuntimeException> expected, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException failure) {
            if (expected.isInstance(failure) || expected.isInstance(failure.getCause()))
                return;
            throw failure;
        }
        throw new AssertionError("Expected " + expected.getSimpleName());
    }
}
