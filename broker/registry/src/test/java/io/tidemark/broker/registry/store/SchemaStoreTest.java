package io.tidemark.broker.registry.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.registry.change.RegisterSchema;
import io.tidemark.broker.registry.change.SchemaDeletions;
import io.tidemark.broker.registry.resolve.ParsedSchemas;
import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.SchemaContent;
import io.tidemark.broker.registry.state.SubjectName;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.broker.registry.state.VersionIndex;
import io.tidemark.broker.registry.state.VersionKey;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.schema.SchemaType;
import io.tidemark.common.schema.parse.SchemaParser;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Several nodes on one simulated topic. */
@ExtendWith(QuietLogging.class)
class SchemaStoreTest {

    private static final ParsedSchemas SCHEMAS = new ParsedSchemas(SchemaParser::parse, 1 << 30);
    private static final int CLIENTS = 6;
    private static final int ROUNDS = 20;

    @Test
    void nodesThatWriteAtOnceShareNoIdLoseNothingAndReadEachOthersWrites() {
        Seeds.forEach(30, seed -> registerOnAllNodes(new SimulatedSchemaTopic(seed)));
    }

    @Test
    void thatCheckDetectsALeaderWhichIgnoresConditions() {
        SimulatedSchemaTopic topic = new SimulatedSchemaTopic(1);
        topic.ignoresConditions = true;

        assertThatThrownBy(() -> registerOnAllNodes(topic)).isInstanceOf(AssertionError.class)
                .hasMessageContaining("duplicate");
    }

    private static void registerOnAllNodes(SimulatedSchemaTopic topic) {
        topic.lossPercent = 20;
        List<SchemaStore> nodes = Stream.generate(() -> topic.newNode(MemoryBudget.unlimited())).limit(3)
                .toList();
        List<SubjectVersion> acknowledged = new ArrayList<>();
        List<SubjectVersion> unseen = new ArrayList<>();
        List<CompletableFuture<?>> clients = new ArrayList<>();
        for (int client = 0; client < CLIENTS; client++) {
            CompletableFuture<?> done = CompletableFuture.completedFuture(true);
            for (int round = 0; round < ROUNDS; round++) {
                SchemaStore writer = nodes.get(client % 3);
                SchemaStore reader = nodes.get(round % 3);
                RegisterSchema change = register("s" + round % 2, client + "-" + round);
                done = done.thenCompose(_ -> writer.submit(change)).thenCompose(added -> reader.latest()
                        .thenAccept(image -> {
                            if (image.versions().find(added.key(), false).isEmpty())
                                unseen.add(added);
                            acknowledged.add(added);
                        }));
            }
            clients.add(done);
        }
        clients.forEach(topic::await);

        assertThat(acknowledged).hasSize(CLIENTS * ROUNDS).extracting(SubjectVersion::id)
                .doesNotHaveDuplicates();
        assertThat(unseen).isEmpty();
        topic.compact();
        VersionIndex stored = topic.await(topic.newNode(MemoryBudget.unlimited()).latest()).versions();
        assertThat(stored.size()).isEqualTo(CLIENTS * ROUNDS);
        assertThat(acknowledged).allSatisfy(each -> assertThat(stored.require(each.key(), false))
                .extracting(SubjectVersion::id, SubjectVersion::content)
                .containsExactly(each.id(), each.content()));
    }

    @Test
    void aTombstoneRemovesAnInvalidRecordWithoutCountingAsOne() {
        SimulatedSchemaTopic topic = new SimulatedSchemaTopic(1);
        topic.produce("hello", "world");
        topic.produce("hello", null);
        SchemaStore node = topic.newNode(MemoryBudget.unlimited());
        topic.await(node.latest());

        assertThat(node.invalidRecords()).isEqualTo(1);
    }

    @Test
    void aDeletionWhoseOutcomeIsUnknownIsNotRepeated() {
        SimulatedSchemaTopic topic = new SimulatedSchemaTopic(1);
        SchemaStore node = topic.newNode(MemoryBudget.unlimited());
        topic.await(node.submit(register("s", "first")));
        VersionKey latest = new VersionKey(topic.await(node.submit(register("s", "second"))).subject(),
                VersionKey.LATEST);
        topic.lossPercent = 100;

        assertThatThrownBy(
                () -> topic.await(node.submit(image -> SchemaDeletions.ofVersion(image, latest, false))))
                .hasMessageContaining("may or may not");

        topic.passMs(SchemaWriter.TIMEOUT_MS);
        assertThat(topic.await(node.latest()).versions().require(latest, false).version()).isEqualTo(1);
    }

    @Test
    void aReadWaitsForAFailoverButNotDuringALongerOutage() {
        SimulatedSchemaTopic topic = new SimulatedSchemaTopic(1);
        SchemaStore node = topic.newNode(MemoryBudget.unlimited());
        topic.isReachable = false;
        CompletableFuture<RegistryImage> first = node.latest();

        topic.passMs(ReadBarrier.TIMEOUT_MS - 1);
        assertThat(first).isNotDone();
        topic.passMs(2);
        CompletableFuture<RegistryImage> second = node.latest();
        topic.passMs(1);
        assertThat(List.of(first, second)).allMatch(CompletableFuture::isCompletedExceptionally);

        topic.isReachable = true;
        topic.passMs(500);
        assertThat(topic.await(node.latest())).isEqualTo(RegistryImage.EMPTY);
    }

    @Test
    void changesBeyondTheQueueAreRefusedAndTheOthersAreWritten() {
        SimulatedSchemaTopic topic = new SimulatedSchemaTopic(1);
        SchemaStore node = topic.newNode(MemoryBudget.unlimited());

        List<CompletableFuture<SubjectVersion>> results = IntStream.rangeClosed(0, SchemaWriter.MAX_PENDING)
                .mapToObj(i -> node.submit(register("s" + i, "same"))).toList();

        assertThatThrownBy(() -> topic.await(results.getLast())).hasMessageContaining("waiting already");
        assertThat(results.subList(0, SchemaWriter.MAX_PENDING))
                .allMatch(each -> topic.await(each).id() == 1);
    }

    static RegisterSchema register(String subject, String doc) {
        String text = "{\"type\":\"record\",\"name\":\"R\",\"doc\":\"" + doc + "\",\"fields\":[]}";
        return new RegisterSchema(SCHEMAS, SubjectName.parse(subject),
                new SchemaContent(SchemaType.AVRO, text, List.of(), null, null), false, 0);
    }
}
