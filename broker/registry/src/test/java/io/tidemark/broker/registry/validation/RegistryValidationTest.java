package io.tidemark.broker.registry.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestRequests;
import io.tidemark.broker.net.RawClient;
import io.tidemark.broker.net.Waits;
import io.tidemark.broker.produce.AppendCondition;
import io.tidemark.broker.produce.RecordChecks;
import io.tidemark.broker.produce.SchemaValidation;
import io.tidemark.broker.registry.state.RegistryError;
import io.tidemark.broker.registry.state.RegistryRecord;
import io.tidemark.broker.registry.state.SubjectName;
import io.tidemark.common.config.key.SubjectStrategy;
import io.tidemark.common.schema.SchemaIdFormat;
import io.tidemark.common.schema.SchemaType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.message.ProduceResponseData.BatchIndexAndErrorMessage;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class RegistryValidationTest {
    private static final String ORDER = """
            {"type":"record","name":"shop.Order","fields":[{"name":"item","type":"string"}]}""";
    private static final String STRATEGY = "confluent.value.subject.name.strategy";
    private static final int OWN = 1;
    private static final int FOREIGN = 2;
    private static final int NEW = 3;

    private ValidatingBroker node;

    @BeforeEach
    void start(@TempDir Path root) throws Exception {
        node = new ValidatingBroker(root);
        node.register("t-value", OWN, SchemaType.AVRO, ORDER);
        node.register("u-value", FOREIGN, SchemaType.AVRO, ORDER);
        node.catchUp();
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex);
    }

    private static byte[] prefixed(int id, String hex) {
        return bytes("00%08x%s".formatted(id, hex));
    }

    private static Header guid(int id, String hex) {
        return new RecordHeader(SchemaIdFormat.VALUE_HEADER, bytes("01%016x%016x%s".formatted(id, id, hex)));
    }

    private static SimpleRecord value(byte @Nullable [] value, Header... headers) {
        return new SimpleRecord(0, null, value, headers);
    }

    private static SimpleRecord order(int id) {
        return value(prefixed(id, "0241"));
    }

    private static MemoryRecords batch(long producer, int sequence, int id) {
        return MemoryRecords.withIdempotentRecords(Compression.NONE, producer, (short) 0, sequence,
                order(id));
    }

    private Errors write(MemoryRecords batch) throws IOException {
        return TestRequests.error(node.write(batch));
    }

    private void assertAccepted(SimpleRecord record) throws IOException {
        assertThat(write(MemoryRecords.withRecords(Compression.NONE, record, record))).isEqualTo(Errors.NONE);
    }

    /** The scanner reads the last record of a batch on another path than the others. */
    private void assertRefused(SimpleRecord record, String reason) throws IOException {
        for (MemoryRecords each : List.of(MemoryRecords.withRecords(Compression.NONE, record),
                MemoryRecords.withRecords(Compression.NONE, record, value(null)))) {
            PartitionProduceResponse response = node.write(each);
            assertThat(TestRequests.error(response)).isEqualTo(Errors.INVALID_RECORD);
            assertThat(response.recordErrors()).extracting(BatchIndexAndErrorMessage::batchIndexErrorMessage)
                    .singleElement().asString().contains(reason);
        }
    }

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void knownSchemasPassOnTheShardAndEachOtherRecordIsNamed(CompressionType type) throws IOException {
        Compression codec = Compression.of(type).build();
        SimpleRecord[] records = IntStream.range(0, 5_000)
                .mapToObj(i -> i % 3 == 0 ? value(bytes("07"), guid(OWN, ""))
                        : value(prefixed(OWN, "ab".repeat(i == 1 ? 40_000 : i % 31))))
                .toArray(SimpleRecord[]::new);
        assertThat(write(MemoryRecords.withRecords(codec, records))).isEqualTo(Errors.NONE);
        assertThat(node.poolTasks).hasValue(0);

        records[7] = order(FOREIGN);
        records[4_000] = order(NEW);
        assertThat(node.write(MemoryRecords.withRecords(codec, records)).recordErrors())
                .extracting(BatchIndexAndErrorMessage::batchIndex).containsExactly(7, 4_000);
        assertThat(node.broker.endOf("t", 0)).isEqualTo(records.length);
    }

    @Test
    void onlyNullNeedsNoId() throws IOException {
        assertAccepted(value(null));
        assertRefused(value(bytes("")), "no schema id");
        assertRefused(value(bytes("00000000")), "no schema id");
        assertRefused(value(bytes("0700000001")), "no schema id");
    }

    @Test
    void theLastHeaderTakesPrecedence() throws IOException {
        assertAccepted(
                value(prefixed(FOREIGN, ""), guid(FOREIGN, ""), guid(OWN, ""), new RecordHeader("x", null)));
        assertRefused(value(prefixed(OWN, ""), guid(OWN, ""), guid(FOREIGN, "")), "'t-value'");
        assertRefused(value(prefixed(OWN, ""), new RecordHeader(SchemaIdFormat.VALUE_HEADER, null)),
                "no schema GUID");
    }

    @Test
    void keysAndContextsHaveTheirOwnSubjects() throws IOException {
        node.register(":.test:t-key", NEW, SchemaType.AVRO, ORDER);
        node.catchUp();
        node.set("confluent.key.schema.validation", "true");
        SimpleRecord tombstone = new SimpleRecord(prefixed(NEW, "00"), null);
        assertRefused(tombstone, "'t-key'");
        node.set("confluent.schema.validation.context.name", "test");
        assertRefused(order(OWN), "':.test:t-value'");
        node.poolTasks.set(0);
        assertAccepted(tombstone);
        assertThat(node.poolTasks).hasValue(0);
    }

    @Test
    void aBatchMayHaveManySchemasAndGetsABoundedNumberOfReasons() throws IOException {
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE,
                IntStream.rangeClosed(10, 200).mapToObj(RegistryValidationTest::order)
                        .toArray(SimpleRecord[]::new));
        assertThat(node.write(batch).recordErrors()).hasSize(RecordChecks.MAX_INVALID_RECORDS);
        IntStream.range(10, 200).forEach(id -> node.register("t-value", id, SchemaType.AVRO, ORDER));
        node.catchUp();
        assertThat(node.write(batch).recordErrors()).hasSize(1);
        node.register("t-value", 200, SchemaType.AVRO, ORDER);
        assertThat(write(batch)).isEqualTo(Errors.NONE);
    }

    @Test
    void aRecordNameIsFoundInThePoolOnce() throws IOException {
        node.register("shop.Order", NEW, SchemaType.AVRO, ORDER);
        node.catchUp();
        node.set(STRATEGY, SubjectStrategy.RECORD_NAME.className());
        assertAccepted(order(NEW));
        assertAccepted(order(NEW));
        assertThat(node.poolTasks).hasValue(1);
        assertRefused(order(OWN), "'<record name>'");
    }

    @Test
    void eachRecordOfAUnionHasItsOwnName() throws IOException {
        node.register("t-shop.Order", NEW, SchemaType.AVRO,
                "[" + ORDER + "," + ORDER.replace("Order", "Refund") + "]");
        node.catchUp();
        node.set(STRATEGY, SubjectStrategy.TOPIC_RECORD_NAME.className());
        assertAccepted(value(prefixed(NEW, "0000")));
        assertRefused(value(prefixed(NEW, "0200")), "'t-<record name>'");
    }

    @Test
    void protobufNamesItsMessageAfterTheIdOrInTheHeader() throws IOException {
        node.register("B", NEW, SchemaType.PROTOBUF,
                "syntax = \"proto3\"; message A {} message B { int32 n = 1; }");
        node.set(STRATEGY, SubjectStrategy.RECORD_NAME.className());
        node.set("schema.payload.validation", "true");
        assertAccepted(value(prefixed(NEW, "02020801")));
        assertAccepted(value(bytes("0801"), guid(NEW, "0202")));
        assertRefused(value(prefixed(NEW, "00")), "not registered");
        assertRefused(value(bytes("01"), guid(NEW, "020208")), "bytes after the indexes");
        assertRefused(value(bytes("02020801"), guid(NEW, "")), "lacks the indexes");
    }

    @Test
    void payloadsAreDecodedOnlyOnRequestAndUpToALimit() throws IOException {
        SimpleRecord truncated = value(prefixed(OWN, "0441"));
        assertAccepted(truncated);
        node.set("schema.payload.validation", "true");
        assertAccepted(order(OWN));
        assertRefused(truncated, "does not match schema id 1");
        assertThat(node.write(MemoryRecords.withRecords(Compression.lz4().build(),
                value(Arrays.copyOf(prefixed(OWN, ""), 2 << 20)))).errorMessage())
                .contains("at most 1048576");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSchemaFromAnotherNodeHoldsUpOnlyItsProducer(boolean staysOn) throws Exception {
        node.register("t-value", NEW, SchemaType.AVRO, ORDER);
        node.leaderAnswer = new CompletableFuture<>();
        try (RawClient client = node.broker.connect()) {
            node.send(client, batch(7, 0, NEW));
            Waits.until("the batch waits", () -> node.poolTasks.get() == 1);
            node.set("confluent.value.schema.validation", String.valueOf(staysOn));
            node.send(client, batch(7, 1, OWN), batch(8, 0, OWN));
            Waits.until("the other producer has written", () -> node.broker.endOf("t", 0) == 1);
            node.leaderAnswer.complete(true);
            assertThat(node.receive(client)).extracting(PartitionProduceResponse::baseOffset)
                    .containsExactly(1L);
            assertThat(node.receive(client)).extracting(PartitionProduceResponse::baseOffset)
                    .containsExactly(2L, 0L);
        }
    }

    @Test
    void aBatchThatWaitedWhileTheRulesChangedMustBeSentAgain() throws Exception {
        node.register("t-value", NEW, SchemaType.AVRO, ORDER);
        node.leaderAnswer = new CompletableFuture<>();
        try (RawClient client = node.broker.connect()) {
            node.send(client, batch(7, 0, NEW));
            Waits.until("the batch waits", () -> node.poolTasks.get() == 1);
            node.set("schema.payload.validation", "true");
            node.leaderAnswer.complete(true);
            assertThat(node.receive(client)).extracting(TestRequests::error)
                    .containsExactly(SchemaValidation.RETRY);
        }
    }

    @Test
    void withoutTheRegistrysLeaderAnUnknownIdIsRetriedInOrder() throws IOException {
        node.leaderAnswer = CompletableFuture.failedFuture(RegistryError.NO_LEADER.exception("No leader."));
        assertAccepted(order(OWN));
        assertRefused(value(bytes("07")), "no schema id");
        assertThat(write(batch(7, 0, NEW))).isEqualTo(SchemaValidation.RETRY);
        assertThat(write(batch(7, 1, OWN))).isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        node.register("t-value", NEW, SchemaType.AVRO, ORDER);
        node.catchUp();
        assertThat(write(batch(7, 0, NEW))).isEqualTo(Errors.NONE);
        assertThat(write(batch(7, 1, OWN))).isEqualTo(Errors.NONE);
    }

    @Test
    void aStoredBatchIsAcknowledgedAgainAfterItsSchemaWasDeleted() throws IOException {
        assertThat(write(batch(7, 0, OWN))).isEqualTo(Errors.NONE);
        node.commit(new RegistryRecord.DeleteSubject(SubjectName.parse("t-value"), OWN));
        node.catchUp();
        assertThat(write(batch(7, 0, OWN))).isEqualTo(Errors.NONE);
        assertThat(write(batch(7, 1, OWN))).isEqualTo(Errors.INVALID_RECORD);
        assertThat(node.broker.endOf("t", 0)).isOne();
    }

    @Test
    void transactionalAndConditionalBatchesAreValidatedToo() throws IOException {
        MemoryRecords conditional = batch(7, 0, NEW);
        new AppendCondition(0, 0).writeTo(conditional.buffer());
        assertThat(node.write(conditional).errorMessage()).contains("not registered");
        MemoryRecords transactional = MemoryRecords.withTransactionalRecords(Compression.NONE, 7, (short) 0,
                0, order(NEW));
        assertThat(write(transactional)).isEqualTo(Errors.INVALID_RECORD);
        node.register("t-value", NEW, SchemaType.AVRO, ORDER);
        assertThat(write(transactional)).isEqualTo(Errors.NONE);
    }

    @Test
    void anIdThatWasDamagedInTransitIsCorruptRatherThanInvalid() throws IOException {
        MemoryRecords damaged = batch(7, 0, OWN);
        damaged.buffer().put(damaged.sizeInBytes() - 4, (byte) FOREIGN);
        assertThat(write(damaged)).isEqualTo(Errors.CORRUPT_MESSAGE);
    }
}
