package io.tidemark.cli.redrive;

import io.tidemark.cli.CommandException;
import io.tidemark.cli.GracefulShutdown;
import io.tidemark.cli.cluster.ClusterClient;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.cluster.Position;
import io.tidemark.cli.cluster.ResourceSettings;
import io.tidemark.cli.cluster.TopicPartitions;
import io.tidemark.cli.groups.kind.ShareGroupOffsets;
import io.tidemark.cli.redrive.RedriveLoop.LetterRange;
import io.tidemark.cli.redrive.RedriveLoop.Services;
import io.tidemark.cli.redrive.RedriveLoop.Wanted;
import io.tidemark.cli.show.ConsoleText;
import io.tidemark.cli.show.JsonLines;
import io.tidemark.cli.show.Progress;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.SystemClock;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sends dead letters back to where they came from. */
@Command(name = "redrive", description = "Sends the dead letters of a share group back to their source topics, each once. "
        + "Without --yes it only shows what would be sent.", footer = {"", "Examples:",
            "  tidemark groups redrive packers --dry-run",
            "  tidemark groups redrive packers --topic orders --from 2h --yes"})
public final class RedriveCommand extends ConnectingCommand {
    private static final String LETTERS_TOPIC = "errors.deadletterqueue.topic.name";
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

    /**
     * Keeps responses small enough for the heap that the launcher sets for commands. A consumer that moves to another
     * partition waits for its last fetch, so that must not wait for new records.
     */
    private static final Map<String, Object> CONSUMER = Map.of(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
            false,
            ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false, ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
            "earliest", ConsumerConfig.MAX_POLL_RECORDS_CONFIG, 500, ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG,
            5, ConsumerConfig.FETCH_MAX_BYTES_CONFIG,
            8 << 20);

    /** The records of dead letters are in many places, so most of what a fetch returns is not needed. */
    private static final Map<String, Object> ORIGINALS = Map
            .of(ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, 128 << 10);

    /** The largest record that can be sent back; the producer's buffer has as much room by default. */
    private static final int MAX_RECORD_BYTES = 32 << 20;

    /** How long readers of committed records wait for a transaction of this command if it is killed. */
    private static final int TRANSACTION_TIMEOUT_MS = 30_000;

    private static final Map<String, Object> PRODUCER = Map.of(ProducerConfig.ACKS_CONFIG, "all",
            ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true, ProducerConfig.MAX_REQUEST_SIZE_CONFIG,
            MAX_RECORD_BYTES, ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, TRANSACTION_TIMEOUT_MS);

    @Parameters(paramLabel = "GROUP")
    private String group;

    @Option(names = "--topic", paramLabel = "TOPIC", description = "Only dead letters that came from this topic; may be repeated.")
    private Set<String> topics = new LinkedHashSet<>();

    @Option(names = "--from", paramLabel = "POSITION", converter = Position.Converter.class, description = "Only dead letters from this position on: "
            + Position.FORMS + ".")
    private @Nullable Position from;

    @Option(names = "--to", paramLabel = "POSITION", converter = Position.Converter.class, description = "Only dead letters before this position.")
    private @Nullable Position to;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Only dead letters with this text in their reason.")
    private @Nullable String reason;

    @Option(names = "--key", paramLabel = "KEY", description = "Only records with this key.")
    private @Nullable String key;

    @Option(names = "--max", paramLabel = "N", description = "Stop after N records.")
    private long max = Long.MAX_VALUE;

    @Option(names = "--dead-letter-topic", paramLabel = "TOPIC", description = "Where the dead letters are (default: the group's "
            + LETTERS_TOPIC + ").")
    private @Nullable String lettersTopic;

    @Option(names = "--yes", description = "Confirm sending them.")
    private boolean isSure;

    @Option(names = "--dry-run", description = "Show what would be sent, but send nothing.")
    private boolean dryRun;

    @Option(names = "--json", description = "One JSON object per line for each dead letter.")
    private boolean json;

    @Override
    public Integer call() throws CommandException {
        if (max < 1)
            throw usageError("--max must be at least 1");
        Clock clock = SystemClock.INSTANCE;
        RedriveReport report;
        try (ClusterClient clusterClient = options.connect();
                Progress progress = new Progress(err(), clock)) {
            report = new RedriveReport(json ? new JsonLines(out()) : null, !isSending(), progress, clock);
            List<TopicPartition> letters = TopicPartitions.read(clusterClient, lettersTopic(clusterClient),
                    List.of(), AclOperation.READ);
            OriginTopics origins = OriginTopics.read(clusterClient, group, topics);
            run(clusterClient, letters, origins, report, clock);
        }
        if (!json)
            report.print(out());
        out().flush();
        return result(report);
    }

    private int result(RedriveReport report) throws CommandException {
        if (!isSure && !dryRun && report.sent() > 0)
            throw new CommandException("Nothing was sent: this would send "
                    + ConsoleText.count(report.sent(), "record") + "; add --yes to confirm");
        if (!dryRun && report.skipped() > 0)
            throw new CommandException(
                    ConsoleText.count(report.skipped(), "dead letter") + " could not be sent back");
        if (report.sent() == 0 && !json)
            out().println("No dead letters to send");
        return 0;
    }

    private String lettersTopic(ClusterClient clusterClient) throws CommandException {
        if (lettersTopic != null)
            return lettersTopic;
        String configured = ResourceSettings.read(clusterClient, ConfigResource.Type.GROUP, group)
                .text(LETTERS_TOPIC);
        if (configured.isEmpty())
            throw new CommandException("The group '" + group + "' has no dead letters: its " + LETTERS_TOPIC
                    + " is not set; --dead-letter-topic names another topic");
        return configured;
    }

    private boolean isSending() {
        return isSure && !dryRun;
    }

    private void run(ClusterClient clusterClient, List<TopicPartition> letters, OriginTopics origins,
            RedriveReport report, Clock clock) throws CommandException {
        String progressGroup = ShareGroupOffsets.redriveGroup(group);
        try (Consumer<byte[], byte[]> forLetters = clusterClient.consumer(
                with(CONSUMER, Map.of(ConsumerConfig.GROUP_ID_CONFIG, progressGroup,
                        ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed")),
                Map.of());
                Consumer<byte[], byte[]> forOriginals = clusterClient.consumer(with(CONSUMER, ORIGINALS),
                        Map.of())) {
            OriginalRecords originals = new OriginalRecords(forOriginals, clock);
            if (!isSending()) {
                run(clusterClient, letters,
                        new Services(forLetters, originals, origins, (_, _, _) -> Map.of(), clock), report);
                return;
            }
            try (Producer<byte[], byte[]> producer = clusterClient
                    .producer(with(PRODUCER, Map.of(ProducerConfig.TRANSACTIONAL_ID_CONFIG, progressGroup)),
                            Map.of())) {
                // Ends another run, and the transaction of one that was killed, so that the progress is read after it.
                producer.initTransactions();
                run(clusterClient, letters, new Services(forLetters, originals, origins,
                        new TransactionalSender(producer, forLetters.groupMetadata()), clock), report);
            }
        } catch (ProducerFencedException | InvalidProducerEpochException e) {
            throw new CommandException("Another 'groups redrive " + group + "' has taken over", e);
        } catch (KafkaException e) {
            throw clusterClient.failure(e);
        }
    }

    private static Map<String, Object> with(Map<String, Object> settings, Map<String, Object> more) {
        Map<String, Object> all = new HashMap<>(settings);
        all.putAll(more);
        return all;
    }

    private void run(ClusterClient clusterClient, List<TopicPartition> letters, Services services,
            RedriveReport report) throws CommandException {
        OffsetStorage storage = OffsetStorage.read(clusterClient);
        List<LetterRange> ranges = new RangePlan(clusterClient, group, storage, services.clock())
                .ranges(letters, from, to, isSending());
        RedriveLoop loop = new RedriveLoop(services,
                new Wanted(group, new LetterFilter(topics, reason, key), max), storage.maxMetadata(), report);
        try (GracefulShutdown _ = new GracefulShutdown(loop::stop, STOP_TIMEOUT)) {
            loop.run(ranges);
        }
    }
}
