package io.tidemark.common.admin.redrive;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.Position;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.groups.GroupOffsets;
import io.tidemark.common.admin.redrive.RedriveLoop.LetterRange;
import io.tidemark.common.admin.redrive.RedriveLoop.Services;
import io.tidemark.common.admin.redrive.RedriveLoop.Wanted;
import io.tidemark.common.id.RedriveGroup;
import io.tidemark.common.port.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.jspecify.annotations.Nullable;

/** Creates the clients of one redrive, or of its preview, and runs it. Owned by one thread, except {@link #stop}. */
public final class RedriveRun {
    /**
     * A consumer that moves to another partition waits for its last fetch, so that must not wait for new records.
     */
    private static final Map<String, Object> CONSUMER = Map.of(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
            false,
            ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false, ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
            "earliest", ConsumerConfig.MAX_POLL_RECORDS_CONFIG, 500, ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG,
            5);
    /** Keeps responses small enough for the heap that the launcher sets for commands. */
    private static final Map<String, Object> DEFAULTS = Map.of(ConsumerConfig.FETCH_MAX_BYTES_CONFIG,
            8 << 20);

    /** The records of dead letters are in many places, so most of what a fetch returns is not needed. */
    private static final Map<String, Object> ORIGINALS = Map
            .of(ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, 128 << 10);

    /** The largest record that can be sent back, before compression: more than a broker takes in one request by default. */
    private static final int MAX_RECORD_BYTES = 128 << 20;

    /** How long readers of committed records wait for a transaction of this command if it is killed. */
    private static final int TRANSACTION_TIMEOUT_MS = 30_000;

    private static final Map<String, Object> PRODUCER = Map.of(ProducerConfig.ACKS_CONFIG, "all",
            ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true, ProducerConfig.MAX_REQUEST_SIZE_CONFIG,
            MAX_RECORD_BYTES, ProducerConfig.BUFFER_MEMORY_CONFIG, MAX_RECORD_BYTES,
            ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, TRANSACTION_TIMEOUT_MS);

    private final ClusterClient clusterClient;
    private final Wanted wanted;
    private final @Nullable Position from;
    private final @Nullable Position to;
    private final boolean isSending;
    private final Clock clock;
    private final CompletableFuture<Boolean> stopped = new CompletableFuture<>();

    public RedriveRun(ClusterClient clusterClient, Wanted wanted, @Nullable Position from,
            @Nullable Position to,
            boolean isSending, Clock clock) {
        this.clusterClient = clusterClient;
        this.wanted = wanted;
        this.from = from;
        this.to = to;
        this.isSending = isSending;
        this.clock = clock;
    }

    /** Ends the run after its current transaction. */
    public void stop() {
        stopped.complete(true);
    }

    public void run(List<String> lettersTopics, RedriveReport report) throws CommandException {
        List<TopicPartition> letters = new ArrayList<>();
        for (String each : lettersTopics)
            letters.addAll(TopicPartitions.read(clusterClient, each, List.of(), AclOperation.READ));
        if (!letters.isEmpty())
            run(letters, OriginTopics.read(clusterClient, wanted.group(), wanted.filter().topics()), report);
    }

    private void run(List<TopicPartition> letters, OriginTopics origins,
            RedriveReport report) throws CommandException {
        String progressGroup = RedriveGroup.of(wanted.group());
        try (Consumer<byte[], byte[]> forLetters = clusterClient.consumer(
                with(CONSUMER, Map.of(ConsumerConfig.GROUP_ID_CONFIG, progressGroup,
                        ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed")),
                DEFAULTS);
                Consumer<byte[], byte[]> forOriginals = clusterClient.consumer(with(CONSUMER, ORIGINALS),
                        DEFAULTS)) {
            OriginalRecords originals = new OriginalRecords(forOriginals, clock);
            if (!isSending) {
                run(letters, new Services(forLetters, originals, origins, sender(null, report), clock),
                        report);
                return;
            }
            Map<String, Object> settings = with(PRODUCER,
                    Map.of(ProducerConfig.TRANSACTIONAL_ID_CONFIG, progressGroup));
            try (CompressingSender sender = new CompressingSender(
                    compression -> clusterClient.producer(with(settings, compression), Map.of()),
                    forLetters.groupMetadata())) {
                sender.begin();
                run(letters, new Services(forLetters, originals, origins, sender(sender, report), clock),
                        report);
            }
        } catch (ProducerFencedException | InvalidProducerEpochException e) {
            throw new CommandException("Another 'groups redrive " + wanted.group() + "' has taken over", e);
        } catch (KafkaException e) {
            throw clusterClient.failure(e);
        }
    }

    /** Returns the sender, once it has completed what an interrupted run has left. */
    private LetterSender sender(@Nullable RedriveTransactions transactions, RedriveReport report)
            throws CommandException {
        TargetedSender sender = new TargetedSender(new RedriveLeaders(clusterClient, wanted.group(), clock),
                transactions, wanted.mayAppend(), report);
        sender.resume(GroupOffsets.await(clusterClient,
                clusterClient.admin().listConsumerGroupOffsets(RedriveGroup.of(wanted.group()),
                        new ListConsumerGroupOffsetsOptions().requireStable(isSending))));
        return sender;
    }

    private static Map<String, Object> with(Map<String, Object> settings, Map<String, Object> more) {
        Map<String, Object> all = new HashMap<>(settings);
        all.putAll(more);
        return all;
    }

    private void run(List<TopicPartition> letters, Services services,
            RedriveReport report) throws CommandException {
        OffsetStorage storage = OffsetStorage.read(clusterClient);
        List<LetterRange> ranges = new RangePlan(clusterClient, wanted.group(), storage, services.clock())
                .ranges(letters, from, to, isSending);
        RedriveLoop loop = new RedriveLoop(services,
                wanted, storage.maxMetadata(), report);
        var _ = stopped.thenRun(loop::stop);
        loop.run(ranges);
    }
}
