package io.tidemark.testing.fuzz;

import io.tidemark.broker.backup.restore.BackupFuzzer;
import io.tidemark.broker.backup.restore.RestoreFuzzer;
import io.tidemark.broker.fetch.TaggedFieldFuzzer;
import io.tidemark.broker.http.RequestLineFuzzer;
import io.tidemark.broker.rest.RouteFuzzer;
import io.tidemark.broker.rest.queue.QueueBodyFuzzer;
import io.tidemark.broker.rest.read.EventIdFuzzer;
import io.tidemark.broker.rest.write.SenderFuzzer;
import io.tidemark.broker.rest.write.WriteBodyFuzzer;
import io.tidemark.broker.scheduler.ScheduleFuzzer;
import io.tidemark.broker.search.BatchFuzzer;
import io.tidemark.broker.search.FilterFuzzer;
import io.tidemark.common.admin.declared.DeclaredStateFuzzer;
import io.tidemark.common.config.ConfigFuzzer;
import io.tidemark.common.sasl.SaslFuzzer;
import io.tidemark.common.schema.parse.PayloadFuzzer;
import io.tidemark.common.schema.parse.SchemaFuzzer;
import io.tidemark.common.text.PatternFuzzer;
import io.tidemark.common.wire.RequestFuzzer;
import io.tidemark.controller.storage.VoteFileFuzzer;
import io.tidemark.deploy.adopt.KafkaMetadataFuzzer;
import io.tidemark.deploy.container.VariablesFuzzer;
import io.tidemark.deploy.recover.RecoveryFuzzer;
import io.tidemark.deploy.recover.StoredLogFuzzer;
import io.tidemark.replication.journal.JournalFuzzer;
import io.tidemark.replication.tier.RemoteObjectFuzzer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** The targets by their names, and the methods that {@code scripts/fuzz} and Jazzer call. */
public final class FuzzTargets {
    private static final SortedMap<String, Callable<FuzzTarget>> BY_NAME = new TreeMap<>(Map.ofEntries(
            Map.entry("backups", BackupFuzzer::new),
            Map.entry("batches", BatchFuzzer::new),
            Map.entry("config", ConfigFuzzer::new),
            Map.entry("declared-state", DeclaredStateFuzzer::new),
            Map.entry("filters", FilterFuzzer::new),
            Map.entry("http-event-ids", EventIdFuzzer::new),
            Map.entry("http-queues", QueueBodyFuzzer::new),
            Map.entry("http-reads", RouteFuzzer::new),
            Map.entry("http-senders", SenderFuzzer::new),
            Map.entry("http-writes", WriteBodyFuzzer::new),
            Map.entry("journal", JournalFuzzer::new),
            Map.entry("kafka-metadata", KafkaMetadataFuzzer::new),
            Map.entry("patterns", PatternFuzzer::new),
            Map.entry("payloads", PayloadFuzzer::new),
            Map.entry("recovery", RecoveryFuzzer::new),
            Map.entry("remote-objects", RemoteObjectFuzzer::new),
            Map.entry("request-lines", RequestLineFuzzer::new),
            Map.entry("requests", RequestFuzzer::new),
            Map.entry("restores", RestoreFuzzer::new),
            Map.entry("sasl", SaslFuzzer::new),
            Map.entry("schedules", ScheduleFuzzer::new),
            Map.entry("schemas", SchemaFuzzer::new),
            Map.entry("stored-logs", StoredLogFuzzer::new),
            Map.entry("tagged-fields", TaggedFieldFuzzer::new),
            Map.entry("variables", VariablesFuzzer::new),
            Map.entry("votes", VoteFileFuzzer::new)));

    private static @Nullable BoundedTarget running;

    private FuzzTargets() {}

    static List<String> names() {
        return List.copyOf(BY_NAME.keySet());
    }

    static BoundedTarget create(String name) throws Exception {
        return new BoundedTarget(Objects.requireNonNull(BY_NAME.get(name), name).call());
    }

    public static void main(String[] arguments) {
        System.out.println(String.join(" ", names()));
    }

    /** Creates the target that the argument names, and writes its valid inputs to the folder {@code corpus}. */
    public static void fuzzerInitialize(String[] arguments) throws Exception {
        running = create(arguments[0]);
        List<byte[]> inputs = running.target().validInputs();
        for (int i = 0; i < inputs.size(); i++)
            Files.write(Path.of("corpus", "valid-" + i), inputs.get(i));
        // Loading and instrumenting the classes would otherwise count against the timeout of the first input.
        running.accepts(inputs.getFirst());
    }

    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        Objects.requireNonNull(running).accepts(input);
    }
}
