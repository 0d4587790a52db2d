package io.tidemark.cli.consume;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.port.Clock;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Polls and prints records until a limit is reached, the output is closed, or {@link #stop} is called. */
public final class ConsumeLoop {
    /** The poll timeout, after which the loop checks whether to stop. */
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    /** While no records arrive, the time between two checks whether the topic still exists. */
    private static final Duration DELETION_CHECK = Duration.ofSeconds(2);

    private final Consumer<byte[], byte[]> consumer;
    private final RecordPrinter printer;
    private final PrintWriter out;
    private final ConsumeLimits limits;
    private final BooleanSupplier isTopicDeleted;
    private final Clock clock;
    private long printed;
    private long lastRecordNanos;
    private long lastCheckNanos;
    private @Nullable CommandException failure;
    private volatile boolean isStopped;

    /** Creates the loop; its first run closes the consumer. */
    public ConsumeLoop(Consumer<byte[], byte[]> consumer, RecordPrinter printer, PrintWriter out,
            ConsumeLimits limits, Clock clock) {
        this(consumer, printer, out, limits, () -> false, clock);
    }

    /** @param isTopicDeleted ends the loop, and prevents further commits; may block */
    ConsumeLoop(Consumer<byte[], byte[]> consumer, RecordPrinter printer, PrintWriter out,
            ConsumeLimits limits,
            BooleanSupplier isTopicDeleted, Clock clock) {
        this.isTopicDeleted = isTopicDeleted;
        this.consumer = consumer;
        this.printer = printer;
        this.out = out;
        this.limits = limits;
        this.clock = clock;
    }

    /** Ends the loop after the current poll. Safe on any thread. */
    public void stop() {
        isStopped = true;
    }

    /** The number of records that were printed. */
    public long printed() {
        return printed;
    }

    /**
     * Reads partitions without a group.
     *
     * @param positions the offsets to begin with; where there is none, the consumer's {@code auto.offset.reset} decides
     */
    public void readAlone(Collection<TopicPartition> partitions, Map<TopicPartition, Long> positions)
            throws CommandException {
        read(() -> {
            consumer.assign(partitions);
            positions.forEach(consumer::seek);
            run(_ -> {});
        });
    }

    /**
     * Reads as a member of the consumer's group.
     *
     * @param subscribe subscribes the consumer, with the listener that it receives
     * @param isCommitting whether what was printed is committed; not for a group that only this consumer uses
     */
    public void readInGroup(java.util.function.Consumer<ConsumerRebalanceListener> subscribe,
            boolean isCommitting) throws CommandException {
        read(() -> {
            PeriodicCommits commits = new PeriodicCommits(consumer, isTopicDeleted, clock);
            subscribe.accept(commits);
            run(isCommitting ? commits::printed : _ -> {});
            commits.finish();
        });
    }

    /** A record that cannot be printed ends the loop like a limit, so that those before it are committed. */
    private void read(Runnable reading) throws CommandException {
        try {
            reading.run();
        } finally {
            consumer.close(CloseOptions.timeout(CLOSE_TIMEOUT));
        }
        if (failure != null)
            throw failure;
    }

    /**
     * Runs the loop.
     *
     * @param onPrinted receives the next offsets after records were printed and flushed
     */
    void run(java.util.function.Consumer<Map<TopicPartition, OffsetAndMetadata>> onPrinted) {
        lastRecordNanos = clock.monotonicNanos();
        lastCheckNanos = lastRecordNanos;
        while (!isOver()) {
            ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
            Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>();
            try {
                for (TopicPartition partition : records.nextOffsets().keySet())
                    print(partition, records, next);
            } catch (CommandException e) {
                failure = e;
                stop();
            }
            if (out.checkError())
                return; // The reader closed the pipe.
            onPrinted.accept(next);
            if (!records.isEmpty())
                lastRecordNanos = clock.monotonicNanos();
            else
                stopIfDeleted();
        }
    }

    private void stopIfDeleted() {
        if (clock.monotonicNanos() - Math.max(lastRecordNanos, lastCheckNanos) < DELETION_CHECK.toNanos())
            return;
        if (isTopicDeleted.getAsBoolean())
            stop();
        lastCheckNanos = clock.monotonicNanos();
    }

    private void print(TopicPartition partition, ConsumerRecords<byte[], byte[]> records,
            Map<TopicPartition, OffsetAndMetadata> next) throws CommandException {
        long end = limits.end(partition);
        ConsumerRecord<byte[], byte[]> last = null;
        try {
            for (ConsumerRecord<byte[], byte[]> record : records.records(partition)) {
                if (record.offset() >= end)
                    consumer.pause(Set.of(partition));
                if (record.offset() >= end || printed == limits.records())
                    return;
                printer.print(record);
                printed++;
                last = record;
            }
        } finally {
            if (last != null)
                next.put(partition, new OffsetAndMetadata(last.offset() + 1, last.leaderEpoch(), ""));
        }
        // May be larger than the last record's offset + 1, after a transaction marker.
        next.put(partition, records.nextOffsets().get(partition));
    }

    private boolean isOver() {
        return isStopped || printed >= limits.records() || (limits.hasEnds() && isAtEnds())
                || clock.monotonicNanos() - lastRecordNanos >= limits.idle().toNanos();
    }

    private boolean isAtEnds() {
        Set<TopicPartition> assigned = consumer.assignment();
        return !assigned.isEmpty() && assigned.stream()
                .allMatch(partition -> consumer.position(partition) >= limits.end(partition));
    }
}
