package io.tidemark.testing.system.clients;

import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.Pause;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Runs a group whose first member is killed after a second one has joined, while records are written to all partitions
 * of its topic. Used by one thread.
 */
final class GroupFailover {
    static final int PARTITIONS = 6;
    private static final int PATIENCE_S = 60;
    private static final int PAUSE_MS = 100;

    /**
     * For each partition. Some members commit each record and read one partition after the other, so with a long backlog
     * the time of a failover would be that of their commits.
     */
    private static final int MAX_UNREAD = 5;

    private final Admin admin;
    private final KafkaProducer<String, String> producer;
    private final String name;
    /** The end offset of each partition. */
    private final Map<Integer, Long> written = new TreeMap<>();
    private final List<GroupMember> members = new ArrayList<>();

    /**
     * The result of a failover.
     *
     * @param movedMs the time from the kill until the other member had read a record of each partition
     * @param skipped records that no member read
     * @param readAgain records that were read after their offset had been committed
     */
    record Result(long movedMs, List<String> skipped, List<ReadRecord> readAgain) {}

    /** A condition on what the members have read. */
    private interface Condition {
        boolean isMet() throws IOException;
    }

    /**
     * The committed offsets at a moment, and the number of records that each member had read by then.
     *
     * @param committed the next offset of each partition
     */
    private record Progress(Map<Integer, Long> committed, int readByFirst, int readBySecond) {
        /** Returns the records that were read later although their offset was already committed. */
        private List<ReadRecord> readAgain(GroupMember first, GroupMember second) throws IOException {
            List<ReadRecord> later = new ArrayList<>(first.readAfter(readByFirst));
            later.addAll(second.readAfter(readBySecond));
            return later.stream().filter(each -> each.offset() < committed.getOrDefault(each.partition(), 0L))
                    .toList();
        }
    }

    /** @param name the name of the group and of its topic */
    GroupFailover(Admin admin, KafkaProducer<String, String> producer, String name) {
        this.admin = admin;
        this.producer = producer;
        this.name = name;
    }

    /** @param member the command that starts a member */
    Result run(Command member, Path directory) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, PARTITIONS, (short) 3))).all().get(PATIENCE_S,
                TimeUnit.SECONDS);
        try (GroupMember first = GroupMember.start(member, directory, name + "-1")) {
            members.add(first);
            writeUntil("the first member reads all partitions", first,
                    () -> GroupMember.partitions(first.read()).size() == PARTITIONS);
            Progress beforeJoining = new Progress(committed(), first.read().size(), 0);
            try (GroupMember second = GroupMember.start(member, directory, name + "-2")) {
                members.add(second);
                awaitBothRead(first, second);
                Progress beforeKilling = new Progress(committed(), first.read().size(), second.read().size());
                first.kill();
                long killed = System.nanoTime();
                writeUntil("all partitions are the second member's", second, () -> GroupMember
                        .partitions(second.readAfter(beforeKilling.readBySecond())).size() == PARTITIONS);
                long movedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - killed);
                awaitEnd(second);
                List<ReadRecord> again = new ArrayList<>(beforeJoining.readAgain(first, second));
                again.addAll(beforeKilling.readAgain(first, second));
                return new Result(movedMs, skipped(first, second), again);
            }
        }
    }

    private void awaitBothRead(GroupMember first, GroupMember second) throws Exception {
        writeUntil("the second member reads", second, () -> !second.read().isEmpty());
        int before = first.read().size();
        writeUntil("the first member goes on", first, () -> first.read().size() > before);
    }

    private Map<Integer, Long> committed() throws Exception {
        Map<Integer, Long> offsets = new HashMap<>();
        Map<TopicPartition, OffsetAndMetadata> answer = admin.listConsumerGroupOffsets(name)
                .partitionsToOffsetAndMetadata().get(PATIENCE_S, TimeUnit.SECONDS);
        answer.forEach((partition, offset) -> offsets.put(partition.partition(), offset.offset()));
        return offsets;
    }

    /**
     * Writes a record to each partition at intervals until the condition holds, so that the members always have records
     * to read.
     */
    private void writeUntil(String what, GroupMember member, Condition condition) throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        writeRound();
        while (!condition.isMet()) {
            member.assertRuns();
            if (System.nanoTime() > end)
                throw new AssertionError(
                        "Timed out waiting until " + what + "; it said:\n" + member.complaints());
            if (!hasBacklog())
                writeRound();
            Pause.ms(PAUSE_MS);
        }
    }

    private boolean hasBacklog() throws IOException {
        List<ReadRecord> read = new ArrayList<>();
        for (GroupMember member : members)
            read.addAll(member.read());
        Map<Integer, Long> ends = ends(read);
        return written.entrySet().stream()
                .anyMatch(each -> each.getValue() - ends.getOrDefault(each.getKey(), 0L) >= MAX_UNREAD);
    }

    private void writeRound() throws Exception {
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        for (int partition = 0; partition < PARTITIONS; partition++)
            sent.add(producer.send(new ProducerRecord<>(name, partition, "key", "value")));
        for (Future<RecordMetadata> each : sent) {
            RecordMetadata metadata = each.get(PATIENCE_S, TimeUnit.SECONDS);
            written.put(metadata.partition(), metadata.offset() + 1);
        }
    }

    private void awaitEnd(GroupMember last) throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        while (!ends(last.read()).equals(written)) {
            if (System.nanoTime() > end)
                throw new AssertionError(
                        "of " + written + " only " + ends(last.read()) + " were read; it said:\n"
                                + last.complaints());
            Pause.ms(PAUSE_MS);
        }
    }

    private static Map<Integer, Long> ends(List<ReadRecord> read) {
        Map<Integer, Long> ends = new TreeMap<>();
        read.forEach(each -> ends.merge(each.partition(), each.offset() + 1, Math::max));
        return ends;
    }

    private List<String> skipped(GroupMember first, GroupMember second) throws IOException {
        Set<String> read = new TreeSet<>();
        for (GroupMember member : List.of(first, second))
            member.read().forEach(each -> read.add(each.partition() + "@" + each.offset()));
        List<String> skipped = new ArrayList<>();
        written.forEach((partition, end) -> {
            for (long offset = 0; offset < end; offset++) {
                if (!read.contains(partition + "@" + offset))
                    skipped.add(partition + "@" + offset);
            }
        });
        return skipped;
    }
}
