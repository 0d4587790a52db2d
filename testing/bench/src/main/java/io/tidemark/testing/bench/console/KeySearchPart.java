package io.tidemark.testing.bench.console;

import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.Stopwatch;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Finds one key by {@code tidemark search} and by {@code kcat | grep}, and measures a writer while searches run. */
public final class KeySearchPart implements Part {
    private static final int RECORD_BYTES = Integer.getInteger("record.bytes", 200);
    private static final int RECORDS = (int) (Integer.getInteger("megabytes", 2_000) * 1_000_000L
            / RECORD_BYTES);
    private static final String KEY = "key-" + RECORDS / 2;
    /** With its defaults, librdkafka pauses for a second whenever its queue is full. */
    private static final String KCAT_OPTIONS = "-X queued.min.messages=10000000 -X queued.max.messages.kbytes=2000000 -X fetch.wait.max.ms=10";
    private static final int NODES = 3;
    private static final int PARTITIONS = 6;
    private static final int ROUNDS = 5;
    private static final int WRITES = 2_000;
    private static final int WRITE_PAUSE_MS = 2;

    private record SearchRound(double searchS, double kcatS, double aloneP99Ms, double besideP99Ms) {}

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        List<SearchRound> rounds = new ArrayList<>();
        try (TidemarkCluster cluster = Clusters.tidemark(directory, NODES)) {
            cluster.startAll();
            String servers = cluster.bootstrapServers();
            fill(servers);
            Command search = Command.in(directory, Clusters.launcher().toString(), "search", "haystack",
                    "--key", KEY, "-b", servers);
            Command kcat = Command.in(directory, "sh", "-c",
                    "kcat -b %s -C -t haystack -e -q -K : %s | grep '^%s:'".formatted(servers, KCAT_OPTIONS,
                            KEY));
            writeBeside(search, servers);
            while (rounds.size() < ROUNDS)
                rounds.add(new SearchRound(seconds(search), seconds(kcat), write(servers),
                        writeBeside(search, servers)));
        }
        figures.put("search_s", Figures.median(rounds, SearchRound::searchS));
        figures.put("kcat_s", Figures.median(rounds, SearchRound::kcatS));
        figures.put("search_speedup", Figures.median(rounds, each -> each.kcatS() / each.searchS()));
        figures.put("writer_alone_p99_ms", Figures.median(rounds, SearchRound::aloneP99Ms));
        figures.put("writer_beside_p99_ms", Figures.median(rounds, SearchRound::besideP99Ms));
        figures.put("writer_p99_ratio",
                Figures.median(rounds, each -> each.besideP99Ms() / each.aloneP99Ms()));
    }

    private static void fill(String servers) throws Exception {
        CreatedTopics.create(servers, List.of("haystack"), PARTITIONS, 1);
        CreatedTopics.create(servers, List.of("live"), NODES, NODES);
        String value = "x".repeat(RECORD_BYTES);
        try (KafkaProducer<String, String> producer = producer(Map.of("bootstrap.servers", servers))) {
            for (int i = 0; i < RECORDS; i++) {
                var _ = producer.send(new ProducerRecord<>("haystack", "key-" + i, value));
            }
        }
        Command.in(Path.of("."), "sync").output();
    }

    private static double seconds(Command command) throws Exception {
        Stopwatch watch = new Stopwatch();
        Command.Ended ended = command.run(Duration.ofMinutes(10));
        if (!ended.isGood() || ended.out().lines().count() != 1 || !ended.out().contains(KEY))
            throw new IllegalStateException("The key was not found once: " + ended);
        return watch.stop().wallS();
    }

    /** Searches again and again in this process, since the start of a JVM would disturb the writer too. */
    private static double writeBeside(Command search, String servers) throws Exception {
        CompletableFuture<Double> p99Ms = CompletableFuture.supplyAsync(() -> write(servers));
        while (!p99Ms.isDone()) {
            Command.Ended ended = InProcessCommand
                    .execute(search.words().stream().skip(1).toArray(String[]::new));
            if (!ended.isGood())
                throw new IllegalStateException(ended.complaint());
        }
        return p99Ms.get();
    }

    /** Returns the p99 of single writes with acks=all. */
    private static double write(String servers) {
        long[] nanos = new long[WRITES];
        try (KafkaProducer<String, String> producer = producer(
                Map.of("bootstrap.servers", servers, "linger.ms", 0))) {
            for (int i = 0; i < WRITES; i++) {
                Pause.ms(WRITE_PAUSE_MS);
                long start = System.nanoTime();
                producer.send(new ProducerRecord<>("live", i % NODES, null, "record")).get();
                nanos[i] = System.nanoTime() - start;
            }
        } catch (ExecutionException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
        return Figures.percentileMs(nanos, 99);
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> settings) {
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }
}
