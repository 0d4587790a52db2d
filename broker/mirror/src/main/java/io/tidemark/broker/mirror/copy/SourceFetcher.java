package io.tidemark.broker.mirror.copy;

import io.tidemark.broker.mirror.client.SourceAddress;
import io.tidemark.broker.mirror.client.SourceBroker;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.port.Shard;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Sends the requests of the sessions whose partitions one broker of the source leads. It uses no fetch session, so the
 * source keeps no state for it and confirms each partition's end in each response. Owned by the shard.
 */
final class SourceFetcher {
    /** How long a broker of the source may take to respond, as {@code request.timeout.ms} of Kafka's consumer. */
    static final int TIMEOUT_MS = 30_000;

    /** How long the source holds a fetch without records, and so how long a new session may wait for its turn. */
    private static final int MAX_WAIT_MS = 250;

    /** After a response below this size the source gets some time to gather more; fewer fetches cost both sides less. */
    private static final int SMALL_RESPONSE_BYTES = 128 << 10;
    private static final int GATHER_MS = 10;

    /** How long a connection without sessions stays open; longer than the pause of a halted copy. */
    private static final int MAX_IDLE_MS = 10_000;

    private final CopyContext context;
    private final MirrorChanged mirror;
    private final SourceAddress address;
    private final MirrorTraffic traffic;
    private final IntSupplier responseBytes;

    /** A response is filled in this order, so a partition goes to the end when it has got records. */
    private final SequencedMap<TopicPartition, CopySession> sessions = new LinkedHashMap<>();
    private @Nullable SourceBroker connection;
    private Shard.Timer timer = () -> {};
    private long usedMs;

    SourceFetcher(CopyContext context, MirrorChanged mirror, SourceAddress address, MirrorTraffic traffic,
            IntSupplier responseBytes) {
        this.context = context;
        this.mirror = mirror;
        this.address = address;
        this.traffic = traffic;
        this.responseBytes = responseBytes;
    }

    void add(CopySession session) {
        sessions.putFirst(session.partition(), session);
        usedMs = context.nowMs();
        if (connection == null) {
            connection = new SourceBroker(context.shard(), address, TIMEOUT_MS);
            connection.connect(context.connector(), mirror, this::send, this::failed);
        }
        sendAfter(0);
    }

    private void sendAfter(long delayMs) {
        timer.cancel();
        timer = context.shard().schedule(delayMs, this::send);
    }

    private void send() {
        SourceBroker ready = connection;
        sessions.values().removeIf(each -> !each.confirm());
        if (ready == null || !ready.isIdle() || sessions.isEmpty())
            return;
        usedMs = context.nowMs();
        SourceRound epochs = round(each -> each.step() == CopySession.Step.FIND_EPOCH_END);
        SourceRound starts = round(each -> each.step() == CopySession.Step.FIND_START);
        if (!epochs.isEmpty())
            epochs.findEpochEnds(ready, () -> sendAfter(0));
        else if (!starts.isEmpty())
            starts.findStarts(ready, () -> sendAfter(0));
        else
            fetch(ready);
    }

    private SourceRound round(Predicate<CopySession> which) {
        return new SourceRound(sessions.values().stream().filter(which).toList());
    }

    private void fetch(SourceBroker ready) {
        long throttledMs = traffic.waitMs();
        // A gap at the end of a log shows only where no earlier partition has filled the response.
        SourceRound round = new SourceRound(sessions.values().stream().filter(each -> each.heldMs() == 0)
                .sorted(Comparator.comparing(each -> !(ready.isKafka() && each.isStarved()))).toList());
        // A held partition is looked at again after as long as it has waited: followers need a moment, or minutes.
        long heldMs = sessions.values().stream().mapToLong(CopySession::heldMs).filter(each -> each > 0)
                .reduce(MAX_WAIT_MS, Math::min);
        if (throttledMs > 0 || round.isEmpty()) {
            sendAfter(throttledMs > 0 ? throttledMs : heldMs);
            return;
        }
        round.fetch(ready, traffic.fetchBytes(responseBytes.getAsInt()), (int) heldMs, (served, bytes) -> {
            for (CopySession each : served) {
                if (sessions.remove(each.partition(), each))
                    sessions.putLast(each.partition(), each);
            }
            traffic.fetched(bytes);
            sendAfter(bytes < SMALL_RESPONSE_BYTES ? Math.min(GATHER_MS, heldMs) : 0);
        });
    }

    private void failed(String problem) {
        sessions.values().stream().filter(CopySession::confirm).forEach(each -> each.interrupted(problem));
        close();
    }

    /** Closes the connection if it has not been needed for a while; returns whether it did. */
    boolean closeIfIdle() {
        boolean isIdle = sessions.isEmpty() && context.nowMs() - usedMs > MAX_IDLE_MS;
        if (isIdle)
            close();
        return isIdle;
    }

    void close() {
        timer.cancel();
        sessions.clear();
        if (connection != null)
            connection.close();
        connection = null;
    }
}
