package io.tidemark.broker.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import io.tidemark.broker.net.NetCounters.CloseReason;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.tls.TestAuthority;
import io.tidemark.common.wire.ResponseDecoder;
import io.tidemark.common.wire.WireLimits;
import io.tidemark.replication.directory.StandaloneLog;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.pages.CachedPages;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.LogRead;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests responses with records from a segment's file, both copied and sent by sendfile. */
class GatheredResponseTest {
    private static final short VERSION = 12;
    private static final int BATCH_BYTES = 10_000;
    private static final int MAX_BYTES = 10 << 20;

    @TempDir
    Path directory;

    private final Random random = new Random(1);

    /** The largest response is sent by sendfile, the others are copied. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 20, 100})
    void recordsArriveUnchanged(int batches) throws Exception {
        assertThat(100 * BATCH_BYTES).isGreaterThan(GatheredResponse.MAX_BYTES);
        try (StandaloneLog log = written(batches);
                TestNetwork network = network();
                RawClient client = network.client()) {
            for (int round = 0; round < 3; round++) {
                ByteBuffer expected = ByteBuffer.allocate(MAX_BYTES);
                LogRegion read = region(log);
                read.read(expected);
                read.release();
                client.send(fetch(round));
                network.request(round).responder().respond(response(region(log), region(log)));
                for (PartitionData each : receive(client).responses().getFirst().partitions())
                    assertThat(((MemoryRecords) each.records()).buffer())
                            .isEqualTo(expected.duplicate().flip());
            }
        }
        assertThat(openFiles()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2, none, TLSv1.3", "100, none, TLSv1.3", "100, none, TLSv1.2", "2, requested, TLSv1.3",
        "10, requested, TLSv1.3", "100, requested, TLSv1.3", "100, requested, TLSv1.2"})
    void recordsArriveUnchangedWithBothTlsEngines(int batches, String clientAuth, String protocol)
            throws Exception {
        TestAuthority authority = new TestAuthority("authority");
        try (StandaloneLog log = written(batches);
                TestNetwork network = encrypted(authority, clientAuth);
                RawClient client = new TlsClient(authority, null).connect(network.port(), protocol)) {
            ByteBuffer expected = ByteBuffer.allocate(MAX_BYTES);
            LogRegion read = region(log);
            read.read(expected);
            read.release();
            for (int round = 0; round < 3; round++)
                client.send(fetch(round));
            for (int round = 0; round < 3; round++) {
                network.request(round).responder().respond(response(region(log), region(log)));
                for (PartitionData each : receive(client).responses().getFirst().partitions())
                    assertThat(((MemoryRecords) each.records()).buffer())
                            .isEqualTo(expected.duplicate().flip());
            }
        }
        assertThat(openFiles()).isEmpty();
    }

    /** The parts in memory fit into the rest of a piece, only into a new piece, or into none. */
    @ParameterizedTest
    @ValueSource(ints = {100, WaitingResponses.PIECE_BYTES - 1_000, WaitingResponses.PIECE_BYTES + 1})
    void partsFromFilesAndMemoryArriveInOrderOverTls(int bytesInMemory) throws Exception {
        TestAuthority authority = new TestAuthority("authority");
        try (StandaloneLog log = written(10);
                TestNetwork network = encrypted(authority, "requested");
                RawClient client = new TlsClient(authority, null).connect(network.port())) {
            FetchResponseData response = response();
            List<PartitionData> partitions = response.responses().getFirst().partitions();
            List<ByteBuffer> expected = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                LogRegion records = region(log);
                ByteBuffer inFile = ByteBuffer.allocate(records.bytes());
                records.read(inFile);
                ByteBuffer inMemory = ByteBuffer.allocate(bytesInMemory);
                random.nextBytes(inMemory.array());
                expected.addAll(List.of(inFile.flip(), inMemory.duplicate()));
                partitions.add(new PartitionData().setRecords(new SegmentRegion(records)));
                partitions.add(new PartitionData().setRecords(MemoryRecords.readableRecords(inMemory)));
            }
            client.send(fetch(0));
            network.request(0).responder().respond(response);
            assertThat(receive(client).responses().getFirst().partitions())
                    .map(each -> ((MemoryRecords) each.records()).buffer()).isEqualTo(expected);
        }
        assertThat(openFiles()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2, false", "2, true", "250, false", "30, true"})
    void evictedRecordsAreLoadedOffTheShardAndArriveInOrder(int batches, boolean isTls) throws Exception {
        TestAuthority authority = new TestAuthority("authority");
        try (StandaloneLog log = written(batches);
                TestNetwork network = isTls ? encrypted(authority) : network();
                RawClient client = isTls ? new TlsClient(authority, null).connect(network.port())
                        : network.client()) {
            EvictingFile file = new EvictingFile(region(log));
            LogRegion records = file.region();
            ByteBuffer expected = ByteBuffer.allocate(records.bytes());
            records.openFile().source().read(expected, 0);
            client.send(fetch(0));
            client.send(fetch(1));
            network.request(1).responder().respond(response());
            network.request(0).responder()
                    .respond(response(records.retainedSlice(0, records.bytes()), records));
            assertThat(receive(client).responses().getFirst().partitions()).hasSize(2).allMatch(
                    each -> ((MemoryRecords) each.records()).buffer().equals(expected.duplicate().flip()));
            assertThat(receive(client).responses().getFirst().partitions()).isEmpty();
            assertThat(file.loads()).isPositive();
        }
        Waits.until("the file is closed", () -> openFiles().isEmpty());
    }

    @Test
    void sendfileStopsAtRecordsThatWereEvictedWhileTheClientDidNotRead() throws Exception {
        try (StandaloneLog log = written(200);
                TestNetwork network = network();
                RawClient client = network.client()) {
            EvictingFile file = new EvictingFile(region(log));
            LogRegion records = file.region();
            ByteBuffer expected = ByteBuffer.allocate(records.bytes());
            file.warmUp();
            records.read(expected);
            client.send(fetch(0));
            network.request(0).responder().respond(response(Stream
                    .generate(() -> records.retainedSlice(0, records.bytes())).limit(10)
                    .toArray(LogRegion[]::new)));
            records.release();
            long quietMs = 5 * Duration.ofNanos(CachedPages.CONFIRMED_NANOS).toMillis();
            Waits.until("a piece waits for the socket", () -> file.wasLastAskedBefore(quietMs));
            assertThat(receive(client).responses().getFirst().partitions()).hasSize(10).allMatch(
                    each -> ((MemoryRecords) each.records()).buffer().equals(expected.duplicate().flip()));
            assertThat(file.loads()).isPositive();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "requested"})
    void aClientThatReadsSlowlyOverTlsCostsLittleMemory(String clientAuth) throws Exception {
        TestAuthority authority = new TestAuthority("authority");
        try (StandaloneLog log = written(100);
                TestNetwork network = encrypted(authority, clientAuth);
                RawClient client = new TlsClient(authority, null).connect(network.port())) {
            client.send(fetch(0));
            LogRegion[] regions = Stream.generate(() -> region(log)).limit(50).toArray(LogRegion[]::new);
            network.request(0).responder().respond(response(regions));
            Waits.until("the socket is full", () -> network.unsent.total() > 0);
            AtomicInteger looks = new AtomicInteger();
            Waits.until("little memory is used all the time", () -> {
                assertThat(network.unsent.total()).isLessThanOrEqualTo(2L * WaitingResponses.PIECE_BYTES);
                return looks.incrementAndGet() == 50;
            });
            assertThat(receive(client).responses().getFirst().partitions()).hasSize(regions.length);
        }
        assertThat(openFiles()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "requested"})
    void aPausingTlsClientFitsIntoWhatOthersHaveLeftOfTheMemory(String clientAuth) throws Exception {
        TestAuthority authority = new TestAuthority("authority");
        try (StandaloneLog log = written(100);
                TestNetwork network = encrypted(authority, clientAuth);
                RawClient client = new TlsClient(authority, null).connect(network.port())) {
            long ofOthers = 600_000;
            network.unsent.share(() -> "user", () -> {}).set(ofOthers, 0);
            LogRegion[] regions = Stream.generate(() -> region(log)).limit(10).toArray(LogRegion[]::new);
            ByteBuffer expected = ByteBuffer.allocate(regions[0].bytes());
            regions[0].read(expected);
            client.send(fetch(0));
            network.request(0).responder().respond(response(regions));
            Waits.until("the socket is full", () -> network.unsent.total() > ofOthers);
            assertThat(network.unsent.total() - ofOthers).isLessThan(2 * NetLimits.FREE_UNSENT_BYTES);
            client.send(fetch(1));
            assertThat(receive(client).responses().getFirst().partitions()).hasSize(regions.length).allMatch(
                    each -> ((MemoryRecords) each.records()).buffer().equals(expected.duplicate().flip()));
            network.request(1).responder().respondNothing();
        }
        assertThat(openFiles()).isEmpty();
    }

    /** The same bytes in a single region are left to sendfile, and take no memory. */
    @ParameterizedTest
    @CsvSource({"4, true", "1, false"})
    void aCopyCountsBeforeTheEndOfItsTurn(int regions, boolean isCopied) throws Exception {
        try (StandaloneLog log = written(20 / regions);
                TestNetwork network = network();
                RawClient client = network.client()) {
            client.send(fetch(0));
            TestNetwork.ReceivedRequest request = network.request(0);
            FetchResponseData response = response(
                    Stream.generate(() -> region(log)).limit(regions).toArray(LogRegion[]::new));

            long counted = CompletableFuture.supplyAsync(() -> {
                request.responder().respond(response);
                return network.unsent.total();
            }, request.connection().shard()).get();

            assertThat(counted > 20L * BATCH_BYTES).isEqualTo(isCopied);
        }
    }

    @Test
    void recordsAreNotEncryptedWhileOthersHoldAllMemoryForResponses() throws Exception {
        TestAuthority authority = new TestAuthority("authority");
        try (StandaloneLog log = written(100);
                TestNetwork network = encrypted(authority);
                RawClient client = new TlsClient(authority, null).connect(network.port())) {
            client.send(fetch(0));
            TestNetwork.ReceivedRequest request = network.request(0);
            ClientMemoryLimit.Share others = network.unsent.share(() -> "user", () -> {});
            others.set(MAX_BYTES, SystemClock.INSTANCE.monotonicNanos());

            request.responder().respond(response(region(log)));

            assertThat(client.staysSilentFor(50)).isTrue();
            others.set(0, 0);
            assertThat(receive(client).responses().getFirst().partitions()).hasSize(1);
        }
    }

    @Test
    void anEncryptedConnectionThatIsEvictedClosesInThatTurn() throws Exception {
        TestAuthority authority = new TestAuthority("authority");
        try (TestNetwork network = encrypted(authority);
                RawClient client = new TlsClient(authority, null).connect(network.port())) {
            client.send(fetch(0));
            TestNetwork.ReceivedRequest request = network.request(0);
            FetchResponseData response = response();
            response.responses().getFirst().partitions().add(
                    new PartitionData()
                            .setRecords(MemoryRecords.readableRecords(ByteBuffer.allocate(MAX_BYTES))));

            request.responder().respond(response);

            Waits.until("it is evicted", () -> network.counters.count(CloseReason.NOT_READING) == 1);
            assertThat(CompletableFuture.supplyAsync(network::connectionCount, request.connection().shard())
                    .get()).isZero();
        }
    }

    @Test
    void unreadableRecordsCloseAnEncryptedConnectionAndTheFile() throws Exception {
        TestAuthority authority = new TestAuthority("authority");
        try (StandaloneLog log = written(100);
                TestNetwork network = encrypted(authority);
                RawClient client = new TlsClient(authority, null).connect(network.port())) {
            LogRegion whole = region(log);
            client.send(fetch(0));
            network.request(0).responder().respond(response(region(log), new LogRegion(whole.file(),
                    whole.position(), whole.bytes() + 1, whole.endOffset()), region(log)));
            assertThatThrownBy(client::receive).isInstanceOf(IOException.class);
        }
        assertThat(openFiles()).isEmpty();
    }

    private TestNetwork encrypted(TestAuthority authority) throws IOException {
        return encrypted(authority, "none");
    }

    /** @param clientAuth {@code none} selects BoringSSL, and other values Java's engine */
    private TestNetwork encrypted(TestAuthority authority, String clientAuth) throws IOException {
        return TestNetwork.encrypted(new NetLimits(1 << 20, 4 << 20, 0, 60_000, 30_000), authority
                .settings(Files.createDirectories(directory.resolve("tls")), authority.issue("CN=node"))
                + "ssl.client.auth=" + clientAuth);
    }

    @Test
    void unreadableRecordsCloseTheConnectionAndTheFile() throws Exception {
        try (StandaloneLog log = written(1);
                TestNetwork network = network();
                RawClient client = network.client()) {
            LogRegion whole = region(log);
            client.send(fetch(0));
            network.request(0).responder()
                    .respond(response(region(log),
                            new LogRegion(whole.file(), whole.position(), whole.bytes() + 1,
                                    whole.endOffset())));
            assertThat(client.isClosed()).isTrue();
            assertThat(network.counters.count(CloseReason.NO_ANSWER)).isEqualTo(1);
        }
        assertThat(openFiles()).isEmpty();
    }

    /** Netty tells of a closed channel in a later task, so a response may come in between. */
    @ParameterizedTest
    @ValueSource(ints = {1, 100})
    void aResponseToAChannelThatHasJustClosedIsDropped(int batches) throws Exception {
        try (StandaloneLog log = written(batches);
                TestNetwork network = network();
                RawClient client = network.client()) {
            client.send(fetch(0));
            TestNetwork.ReceivedRequest request = network.request(0);
            FetchResponseData response = response(region(log), region(log));
            CompletableFuture.runAsync(() -> {
                network.closeConnections();
                request.responder().respond(response);
            }, request.connection().shard()).get();

            assertThat(client.isClosed()).isTrue();
            assertThat(network.counters.count(CloseReason.NO_ANSWER)).isZero();
        }
        assertThat(openFiles()).isEmpty();
    }

    private static TestNetwork network() throws IOException {
        return new TestNetwork(new NetLimits(1 << 20, 4 << 20, 0, 60_000, 30_000), Integer.MAX_VALUE);
    }

    private static byte[] fetch(int correlationId) {
        return RawClient.frame(ApiKeys.FETCH, VERSION, correlationId, new FetchRequestData());
    }

    private static FetchResponseData response(LogRegion... regions) {
        FetchableTopicResponse topic = new FetchableTopicResponse().setTopic("t");
        for (LogRegion each : regions)
            topic.partitions().add(new PartitionData().setRecords(new SegmentRegion(each)));
        return new FetchResponseData().setResponses(List.of(topic));
    }

    private static FetchResponseData receive(RawClient client) throws Exception {
        return (FetchResponseData) new ResponseDecoder(WireLimits.RESPONSES)
                .decode(ApiKeys.FETCH, VERSION, Unpooled.wrappedBuffer(client.receive())).body();
    }

    private StandaloneLog written(int batches) throws Exception {
        LogEnvironment environment = new LogEnvironment(OsDisk.INSTANCE, SystemClock.INSTANCE,
                new SeededRandomness(1), new FailingFaultHandler(), 10);
        StandaloneLog log = StandaloneLog.open(directory, environment, LogConfig.DEFAULT, 0);
        for (int i = 0; i < batches; i++) {
            byte[] value = new byte[BATCH_BYTES];
            random.nextBytes(value);
            log.log().append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(value)).buffer(), 1,
                    AppendOrigin.CLIENT);
            log.log().write();
        }
        return log;
    }

    private static LogRegion region(StandaloneLog log) {
        return ((LogRead.Records) log.log().read(0, Long.MAX_VALUE, MAX_BYTES, true)).region();
    }

    private List<String> openFiles() {
        return OpenPaths.below(directory);
    }
}
