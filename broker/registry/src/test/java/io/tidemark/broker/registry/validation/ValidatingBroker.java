package io.tidemark.broker.registry.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.api.TestRequests;
import io.tidemark.broker.net.RawClient;
import io.tidemark.broker.produce.SchemaValidation;
import io.tidemark.broker.registry.resolve.ParsedSchemas;
import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.RegistryImages;
import io.tidemark.broker.registry.state.RegistryRecord;
import io.tidemark.broker.registry.state.SchemaContent;
import io.tidemark.broker.registry.state.SubjectName;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.broker.registry.state.VersionKey;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.broker.transactional.TransactionVerification;
import io.tidemark.common.schema.SchemaType;
import io.tidemark.common.schema.parse.SchemaParser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/** A broker with one topic {@code t}, whose copy of the registry lags as the test wishes. */
final class ValidatingBroker implements TestBroker.Feature, RegistryImages, AutoCloseable {
    final TestBroker broker;
    final AtomicInteger poolTasks = new AtomicInteger();
    volatile CompletableFuture<Boolean> leaderAnswer = CompletableFuture.completedFuture(true);

    private final AtomicReference<RegistryImage> committed = new AtomicReference<>(RegistryImage.EMPTY);
    private volatile @Nullable RegistryImage local;
    private @Nullable SchemaValidation validation;
    private final Uuid topicId;

    ValidatingBroker(Path root) throws Exception {
        broker = new TestBroker(root, this);
        topicId = broker.topic("t", 1, Map.of("confluent.value.schema.validation", "true"));
    }

    @Override
    public List<ApiHandler<?, ?>> join(BrokerContext context) {
        ParsedSchemas schemas = new ParsedSchemas(source -> {
            assertThat(context.metadataShard().inShard()).isFalse();
            return SchemaParser.parse(source);
        }, 1 << 30);
        validation = new RegistryValidation(this, schemas, task -> {
            poolTasks.incrementAndGet();
            context.io().execute(task);
        }, context.clock(), 0);
        return List.of();
    }

    @Override
    public SchemaValidation schemas() {
        return Objects.requireNonNull(validation);
    }

    @Override
    public TransactionVerification verifier() {
        return (_, _, _, callback) -> callback.accept(Errors.NONE);
    }

    @Override
    public @Nullable RegistryImage current() {
        return local;
    }

    @Override
    public CompletableFuture<RegistryImage> latest() {
        return leaderAnswer.thenApply(_ -> Objects.requireNonNull(committed.get()));
    }

    /** Registers a schema on another node. Its GUID has the id in both halves. */
    void register(String subject, int id, SchemaType type, String text) {
        commit(new RegistryRecord.PutVersion(
                new SubjectVersion(new VersionKey(SubjectName.parse(subject), id), id,
                        new UUID(id, id), new SchemaContent(type, text, List.of(), null, null), false, 0)));
    }

    void commit(RegistryRecord record) {
        committed.updateAndGet(image -> image.after(record));
    }

    void catchUp() {
        local = committed.get();
    }

    void set(String key, String value) {
        broker.setOnTopic("t", key, value);
    }

    /** Sends one request with all batches. */
    void send(RawClient client, MemoryRecords... batches) throws IOException {
        client.send(broker.frame(ApiKeys.PRODUCE, TestRequests.BY_ID_VERSION, TestRequests.produce(-1,
                TestRequests.to("t", topicId).setPartitionData(
                        Stream.of(batches).map(each -> TestRequests.part(0, each)).toList()))
                .setTransactionalId("tx")));
    }

    List<PartitionProduceResponse> receive(RawClient client) throws IOException {
        ProduceResponseData response = broker.receive(client, ApiKeys.PRODUCE, TestRequests.BY_ID_VERSION);
        return response.responses().iterator().next().partitionResponses();
    }

    PartitionProduceResponse write(MemoryRecords batch) throws IOException {
        try (RawClient client = broker.connect()) {
            send(client, batch);
            return receive(client).getFirst();
        }
    }

    @Override
    public void close() {
        broker.close();
    }
}
