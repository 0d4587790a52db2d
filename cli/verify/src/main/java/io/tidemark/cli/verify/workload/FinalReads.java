package io.tidemark.cli.verify.workload;

import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import io.tidemark.cli.verify.history.OperationStep;
import io.tidemark.cli.verify.history.OperationStep.Polled;
import io.tidemark.cli.verify.history.ReadRecordList;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.system.SystemClock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads each partition from its first record to its last one, once all faults have ended and nobody writes any more. A
 * partition is read again until its end was reached, or the time is over. Owned by the command's main thread.
 */
public final class FinalReads {
    private static final Duration POLL = Duration.ofMillis(500);

    /** The polls without progress after which other partitions are read first: an open transaction may still end. */
    private static final int MAX_IDLE_POLLS = 10;

    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** The most records that one operation reads: they take 16 bytes of memory each, and one line in the history. */
    private static final int MAX_RECORDS = 5_000_000;

    private final ProcessContext process;
    private final boolean isReadCommitted;
    private final Duration timeout;

    /**
     * @param isReadCommitted whether to read only what was committed. Then an open transaction hides the end of a
     *     partition
     * @param timeout when to give up
     */
    public FinalReads(ProcessContext process, boolean isReadCommitted, Duration timeout) {
        this.process = process;
        this.isReadCommitted = isReadCommitted;
        this.timeout = timeout;
    }

    /**
     * Reads the topics of the run that exist.
     *
     * @throws CommandException if the ends of some were not reached in time
     */
    public void run() throws CommandException {
        long startNanos = SystemClock.INSTANCE.monotonicNanos();
        Set<TopicPartition> done = new HashSet<>();
        while (true) {
            Duration elapsed = Duration.ofNanos(SystemClock.INSTANCE.monotonicNanos() - startNanos);
            SessionContext context = SessionContext.begin(process, 0, timeout.minus(elapsed));
            List<String> problems = readAll(context, done);
            if (problems.isEmpty())
                return;
            problems.forEach(process.log());
            if (context.isOver())
                throw new CommandException(
                        "The final read did not reach its end in time: " + String.join("; ", problems));
            context.pause(PAUSE);
        }
    }

    /** Reads what is not done yet with a new client; returns what has prevented that. */
    private List<String> readAll(SessionContext context, Set<TopicPartition> done) {
        ClientHistory history = context.history(false, 0, isReadCommitted, "");
        List<String> problems = new ArrayList<>();
        try (Consumer<byte[], byte[]> consumer = context
                .consumer(isReadCommitted, Map.of(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none"))) {
            Queue<TopicPartition> left = new ArrayDeque<>(partitions(listTopics(history)));
            left.removeAll(done);
            while (!left.isEmpty() && !context.isOver()) {
                TopicPartition next = left.remove();
                String problem = read(next, consumer, context, history);
                if (problem.isEmpty())
                    done.add(next);
                else
                    problems.add(problem);
            }
            if (!left.isEmpty())
                problems.add("partitions that were not begun: %,d, from %s on".formatted(left.size(),
                        left.element()));
            listTopics(history); // By now each broker has the newest metadata.
        } catch (CommandException | KafkaException | IllegalStateException e) {
            problems.add(ClientFailures.text(e));
        }
        return problems;
    }

    /** Returns the names of the run's topics, in an operation of its own. */
    private List<String> listTopics(ClientHistory history) throws CommandException {
        ClientHistory.OpenOperation operation = history.begin(OperationKind.LIST_TOPICS, "", List.of());
        try {
            List<String> topics = process.cluster().await(process.cluster().admin().listTopics().names())
                    .stream()
                    .filter(process.plan()::owns).sorted().toList();
            operation.ok(topics.stream().map(each -> new OperationStep.Topic(each, 0)).toList());
            return topics;
        } catch (CommandException e) {
            operation.failed(OperationResult.FAILED, e, List.of());
            throw e;
        }
    }

    private List<TopicPartition> partitions(List<String> topics) throws CommandException {
        Map<String, TopicDescription> described = process.cluster()
                .await(process.cluster().admin().describeTopics(topics).allTopicNames());
        return topics.stream()
                .flatMap(topic -> Objects.requireNonNull(described.get(topic)).partitions().stream()
                        .map(each -> new TopicPartition(topic, each.partition())))
                .toList();
    }

    /** Reads a partition; returns why its end was not reached, or an empty text. */
    private String read(TopicPartition partition, Consumer<byte[], byte[]> consumer, SessionContext context,
            ClientHistory history) throws CommandException {
        ClientHistory.OpenOperation operation = history.begin(OperationKind.FINAL_READ, partition.toString(),
                List.of());
        ReadRecordList records = new ReadRecordList();
        List<Polled> steps = List.of(new Polled(partition.topic(), partition.partition(), records));
        try {
            long end = new LogOffsets(process.cluster())
                    .latest(List.of(partition)).getOrDefault(partition, 0L);
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long position = readTo(end, partition, consumer, context, records);
            String problem = position >= end ? ""
                    : "%s was read to offset %,d of %,d".formatted(partition, position, end);
            var _ = operation.end(problem.isEmpty() ? OperationResult.OK : OperationResult.UNKNOWN, problem,
                    steps);
            return problem;
        } catch (CommandException | KafkaException | IllegalStateException e) {
            operation.failed(OperationResult.UNKNOWN, e, steps);
            throw e;
        }
    }

    /** Reads until the end, or until nothing has come for a while; returns the position that was reached. */
    private static long readTo(long end, TopicPartition partition, Consumer<byte[], byte[]> consumer,
            SessionContext context, ReadRecordList records) {
        long position = consumer.position(partition);
        int idlePolls = 0;
        while (position < end && idlePolls < MAX_IDLE_POLLS && records.size() < MAX_RECORDS
                && !context.isOver()) {
            for (ConsumerRecord<byte[], byte[]> each : consumer.poll(POLL))
                records.add(each.offset(), RecordNumbers.fromBytes(each.value()));
            long next = consumer.position(partition);
            idlePolls = next == position ? idlePolls + 1 : 0;
            position = next;
        }
        return position;
    }
}
