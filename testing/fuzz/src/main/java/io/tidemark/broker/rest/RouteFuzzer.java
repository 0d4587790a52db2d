package io.tidemark.broker.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.HttpMethod;
import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.http.RequestHead;
import io.tidemark.broker.http.RequestHeads;
import io.tidemark.broker.produce.BatchFrame;
import io.tidemark.broker.produce.BatchValidation;
import io.tidemark.broker.produce.RecordChecks;
import io.tidemark.broker.registry.state.SchemaContent;
import io.tidemark.broker.registry.state.SubjectName;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.broker.registry.state.VersionKey;
import io.tidemark.broker.search.BatchFuzzer;
import io.tidemark.common.schema.SchemaType;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import io.tidemark.testing.fuzz.FuzzInput;
import io.tidemark.testing.fuzz.FuzzTarget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * The URL and the headers of a call to any route, and the batch that a simulated broker has for it. The reply is JSON or
 * an event stream with the stored records, or else blames the request. The input ends with a batch, or with the bytes
 * of one record's key, value and header.
 */
public final class RouteFuzzer implements FuzzTarget {
    private static final String RECORDS = "/topics/jobs/partitions/0/records?timeout=0";
    /** The first one makes the call a GET. Other targets have the parsers of bodies. */
    private static final List<String> BODIES = List.of("", "{\"records\":[{\"value\":\"AA==\"}]}",
            "{\"value\":{\"type\":\"STRING\",\"data\":\"a\"}}",
            "{\"topic\":\"jobs\",\"max_records\":9,\"key_format\":\"json\",\"format\":\"schema\"}");
    private static final long NOW_MS = 1_800_000_000_000L;
    /** The listener closes a connection whose call takes longer. */
    private static final int MAX_CALL_MS = 60_000;
    private static final int MAX_STEPS = 1_000_000;

    private final SimulatedGateway.ModelRegistry registry = new SimulatedGateway.ModelRegistry(List.of(
            version(1, SchemaType.JSON, "{}"),
            version(2, SchemaType.AVRO, "{\"type\":\"map\",\"values\":[\"string\",\"bytes\",\"double\"]}"),
            version(3, SchemaType.PROTOBUF,
                    "message M { optional string s = 1; optional double d = 2; map<string, M> m = 3; }")));

    private static SubjectVersion version(int id, SchemaType type, String text) {
        SchemaContent content = new SchemaContent(type, text, List.of(), null, null);
        return new SubjectVersion(new VersionKey(SubjectName.parse("jobs-value"), id), id, content.guid(),
                content, false, 0);
    }

    @Override
    public List<byte[]> validInputs() {
        byte[] json = "{\"a\":[\"\\n\\u00e4 😀\",\r\n-1.5e3]}".getBytes(UTF_8);
        ByteBuffer batch = MemoryRecords
                .withRecords(Compression.NONE, new SimpleRecord(0, json, null), recordOf(json),
                        new SimpleRecord(1, null, json,
                                new Header[] {new RecordHeader("__value_schema_id", new byte[17])}))
                .buffer();
        return List.of(get(RECORDS + "&format=json&key_format=string", "application/json", json),
                get(RECORDS + "&format=schema", "text/event-stream", FuzzInput.of(0, 0, 0, 0, 1, json)),
                get(RECORDS + "&format=schema", "",
                        FuzzInput.of(0, 0, 0, 0, 2, 2, 2, (int) 'k', 0, 2, (int) 'v', 0)),
                get(RECORDS + "&format=schema", "", FuzzInput.of(0, 0, 0, 0, 3, 0, 10, 1, (int) 'v')),
                get(RECORDS + "&offset=latest&isolation_level=read_uncommitted", "text/event-stream", json),
                get("/topics/jobs/records?partitions=0-2&lastEventId=", "text/event-stream", json),
                get("/topics/j%6Fbs/partitions/1/offsets", "", json),
                get("http://node/topics/jobs/partitions", "application/vnd.kafka.v2+json", json),
                FuzzInput.of(0, RECORDS + "&max_records=1&max_bytes=9&format=binary", "text/event-stream", "",
                        "1", 1, 0, batch),
                FuzzInput.of(1, "/topics/jobs/partitions/1", "",
                        "application/vnd.kafka.binary.v2+json; charset=utf-8", "\"k\"", 0),
                FuzzInput.of(2, "/v3/clusters/cluster/topics/jobs/records", "", "application/json", "k", 0),
                FuzzInput.of(3, "/queues/billing/receive", "", "application/json", "", 1, 1, batch));
    }

    private static byte[] get(String url, String accept, byte[] data) {
        return FuzzInput.of(0, url, accept, "", "", 0, data);
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        FuzzInput in = new FuzzInput(input);
        String body = in.choice(BODIES);
        Optional<RequestHead> head = RequestHeads.parse(body.isEmpty() ? HttpMethod.GET : HttpMethod.POST,
                in.text(), Map.of("Accept", in.text(), "Content-Type", in.text(),
                        body.isEmpty() ? "Last-Event-ID" : "Idempotency-Key", in.text()));
        Optional<MemoryRecords> stored = in.flag() ? validated(in)
                : Optional.of(MemoryRecords.withRecords(Compression.NONE, recordOf(in.rest())));
        return head.isPresent() && stored.isPresent() && isServed(head.get(), body, stored.get());
    }

    private static SimpleRecord recordOf(byte[] data) {
        return new SimpleRecord(NOW_MS, data, data,
                new Header[] {new RecordHeader(new String(data, UTF_8), data)});
    }

    /** Returns the batch as a leader would store it. */
    private static Optional<MemoryRecords> validated(FuzzInput in) throws IOException {
        MemoryRecords sent = MemoryRecords.readableRecords(
                BatchFuzzer.repaired(in.choice(List.of(CompressionType.values())), in.rest()));
        if (!(BatchFrame.find(sent,
                ApiKeys.PRODUCE.latestVersion()) instanceof BatchValidation.Valid(ByteBuffer found)))
            return Optional.empty();
        RecordChecks checks = RecordChecks.read(found, LogConfig.DEFAULT, NOW_MS, null);
        return checks.finish() instanceof BatchValidation.Valid(ByteBuffer stored) && checks.havePassed()
                ? Optional.of(MemoryRecords.readableRecords(stored)) : Optional.empty();
    }

    private boolean isServed(RequestHead head, String body, MemoryRecords stored) throws IOException {
        SimulatedScheduler scheduler = new SimulatedScheduler(0);
        SimulatedShard loop = scheduler.shard("rest");
        SeededRandomness random = new SeededRandomness(0);
        ModelBrokers brokers = new ModelBrokers(loop, scheduler.clock(), random);
        brokers.store(stored);
        Optional<CompletableFuture<HttpReply>> call = new SimulatedGateway(loop, loop, scheduler.clock(),
                brokers, random, registry)
                .send(head, body, new CompletableFuture<>());
        if (call.isEmpty())
            return false;
        HttpReply reply = await(scheduler, call.get());
        assertThat(reply.status()).isLessThan(500);
        ReplyReader reader = new ReplyReader(stored, head.path().contains("partitions"));
        if (reply.stream().isEmpty()) {
            reader.readJson(reply.body());
        } else {
            reader.readEvents(reply.body());
            while (!reader.hasReachedEnd())
                reader.readEvents(await(scheduler, reply.stream().get().next()).orElseThrow());
        }
        return reply.status() == 200;
    }

    private static <T> T await(SimulatedScheduler scheduler, CompletableFuture<T> result) {
        scheduler.runUntil("the reply", result::isDone, MAX_CALL_MS, MAX_STEPS);
        return result.join();
    }

    /** A stream of single records decompresses the batch for each, with buffers of up to 4 MiB for LZ4. */
    @Override
    public long maxAllocatedBytes() {
        return 256 << 20;
    }
}
