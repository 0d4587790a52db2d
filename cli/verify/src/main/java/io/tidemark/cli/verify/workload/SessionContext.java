package io.tidemark.cli.verify.workload;

import io.tidemark.cli.verify.history.HistoryClient;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.system.SystemClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;

/**
 * What a session works with: its number, its randomness, and new Kafka clients. Owned by the session's thread.
 *
 * @param slot the place of the session's loop among those of the process, from 0
 * @param endNanos when the session is to end, on the monotonic clock
 */
record SessionContext(ProcessContext process, int slot, int number, Randomness random, long endNanos) {
    /** The longest time for which a Kafka client blocks its caller, and so for which it ignores the stop signal. */
    static final Duration MAX_BLOCK = Duration.ofSeconds(10);

    /** How long a client may take to finish what it has begun when its session ends. */
    static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private static final int SHORTEST_SESSION_MS = 5_000;
    private static final int LONGEST_SESSION_MS = 60_000;
    private static final int BUFFER_BYTES = 8 << 20;
    private static final int MAX_POLL_RECORDS = 500;
    private static final int MAX_FETCH_BYTES = 1 << 20;

    /** Short ones make records fail whose result is not known; long ones survive most outages. */
    private static final List<Integer> DELIVERY_TIMEOUTS_MS = List.of(5_000, 20_000, 60_000);

    private static final List<Integer> LINGER_MS = List.of(0, 0, 5, 20);
    private static final List<String> COMPRESSIONS = List.of("none", "none", "gzip", "lz4", "zstd");

    /** Creates the context of a session that begins now and lasts for a random time. */
    static SessionContext begin(ProcessContext process, int slot) {
        SessionContext context = begin(process, slot, Duration.ZERO);
        int lengthMs = SHORTEST_SESSION_MS + context.random.nextInt(LONGEST_SESSION_MS - SHORTEST_SESSION_MS);
        return new SessionContext(process, slot, context.number, context.random,
                context.endNanos + Duration.ofMillis(lengthMs).toNanos());
    }

    /** Creates the context of a session that begins now. */
    static SessionContext begin(ProcessContext process, int slot, Duration length) {
        int number = process.numbers().next();
        return new SessionContext(process, slot, number,
                new SplitMixRandomness(process.plan().seed(), number),
                SystemClock.INSTANCE.monotonicNanos() + length.toNanos());
    }

    WorkloadPlan plan() {
        return process.plan();
    }

    Clock clock() {
        return SystemClock.INSTANCE;
    }

    boolean isOver() {
        return process.stop().isRequested() || clock().monotonicNanos() - endNanos >= 0;
    }

    /** Waits for a time; returns early if the process is to end. */
    void pause(Duration time) {
        var _ = process.stop().await(time);
    }

    /** Waits until the client may send or read more records, which are {@code records} many. */
    void pause(Pacing pacing, int records) {
        pause(pacing.reserve(records));
    }

    Pacing pacing() {
        return new Pacing(plan().recordsPerSecond(), clock());
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    <T> List<T> shuffled(List<T> all) {
        List<T> shuffled = new ArrayList<>(all);
        for (int i = shuffled.size(); i > 1; i--)
            Collections.swap(shuffled, i - 1, random.nextInt(i));
        return shuffled;
    }

    /** Whether something that happens in {@code percent} of all cases happens now. */
    boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    /** Adds the session to the history as a client. */
    ClientHistory history(boolean isIdempotent, int acks, boolean isReadCommitted, String group) {
        return new ClientHistory(process.history(), new HistoryClient(plan().process() + "-" + number, number,
                isIdempotent, acks, isReadCommitted, group), process.tally());
    }

    /** Creates a producer. Settings that the guarantees do not depend on are chosen at random. */
    Producer<byte[], byte[]> producer(Map<String, Object> config) throws CommandException {
        int deliveryTimeoutMs = oneOf(DELIVERY_TIMEOUTS_MS);
        Map<String, Object> all = new HashMap<>(Map.of( //
                ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, deliveryTimeoutMs,
                ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, deliveryTimeoutMs / 2,
                ProducerConfig.LINGER_MS_CONFIG, oneOf(LINGER_MS),
                ProducerConfig.COMPRESSION_TYPE_CONFIG, oneOf(COMPRESSIONS),
                ProducerConfig.MAX_BLOCK_MS_CONFIG, (int) MAX_BLOCK.toMillis(),
                ProducerConfig.BUFFER_MEMORY_CONFIG, BUFFER_BYTES));
        all.putAll(config);
        return process.cluster().producer(all, Map.of());
    }

    /** Creates a member of a share group that acknowledges each record itself. */
    ShareConsumer<byte[], byte[]> shareConsumer(String group) throws CommandException {
        return process.cluster().shareConsumer(Map.of(ConsumerConfig.GROUP_ID_CONFIG, group,
                ConsumerConfig.SHARE_ACKNOWLEDGEMENT_MODE_CONFIG, "explicit",
                ConsumerConfig.REQUEST_TIMEOUT_MS_CONFIG, (int) MAX_BLOCK.toMillis(),
                ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, (int) MAX_BLOCK.toMillis(),
                CommonClientConfigs.CLIENT_ID_CONFIG, plan().process() + "-" + number));
    }

    /** Creates a consumer that neither commits nor creates topics on its own. */
    Consumer<byte[], byte[]> consumer(boolean isReadCommitted, Map<String, Object> config)
            throws CommandException {
        Map<String, Object> all = new HashMap<>(Map.of( //
                ConsumerConfig.ISOLATION_LEVEL_CONFIG,
                isReadCommitted ? "read_committed" : "read_uncommitted",
                ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false,
                ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false,
                ConsumerConfig.MAX_POLL_RECORDS_CONFIG,
                (int) Math.clamp(plan().recordsPerSecond(), 1, MAX_POLL_RECORDS),
                ConsumerConfig.FETCH_MAX_BYTES_CONFIG, MAX_FETCH_BYTES,
                ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, MAX_FETCH_BYTES,
                ConsumerConfig.REQUEST_TIMEOUT_MS_CONFIG, (int) MAX_BLOCK.toMillis(),
                ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, (int) MAX_BLOCK.toMillis(),
                CommonClientConfigs.CLIENT_ID_CONFIG, plan().process() + "-" + number));
        all.putAll(config);
        return process.cluster().consumer(all, Map.of());
    }
}
