package io.tidemark.broker.search;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tidemark.broker.registry.validation.ValueSchemas;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.schema.SchemaIdFormat;
import io.tidemark.common.status.KeyBloomFilter;
import io.tidemark.common.status.ScanFilter;
import io.tidemark.common.status.ScanGap;
import io.tidemark.common.status.ScanHeader;
import io.tidemark.common.status.ScanMatch;
import io.tidemark.common.status.ScanRequest;
import io.tidemark.common.status.ScannedRange;
import io.tidemark.replication.fetch.LeaderReader.Found;
import io.tidemark.replication.fetch.LeaderReader.Pending;
import io.tidemark.replication.fetch.LeaderReader.Read;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.record.MemoryFile;
import io.tidemark.replication.record.SharedFile;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the steps of a search with a plain filter over the same log. */
class ScanStepTest {
    private static final int MAX_BATCH_BYTES = 1 << 20;
    private static final ScanFilter BY_KEY = ScanFilter.newBuilder().setKey(ByteString.copyFromUtf8("k0"))
            .build();

    private final SimulatedClock clock = new SimulatedClock();
    /** By their last offsets. */
    private final NavigableMap<Long, ByteBuffer> log = new TreeMap<>();
    private final List<AbortedTransaction> aborted = new ArrayList<>();
    private final List<Long> found = new ArrayList<>();
    private final List<ScanGap> gaps = new ArrayList<>();
    private long end;

    static IntStream seeds() {
        return IntStream.range(0, 60);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachMatchIsFoundOnceWhereverTheStepsEnd(int seed) {
        Randomness random = new SeededRandomness(seed);
        List<Long> expected = new ArrayList<>();
        for (int batch = 0; batch < 60; batch++) {
            end += random.nextInt(10) == 0 ? random.nextInt(100_000) : 0;
            long first = end;
            List<Integer> keys = IntStream.generate(() -> random.nextInt(3)).limit(1 + random.nextInt(9))
                    .boxed().toList();
            append(CompressionType.forId(random.nextInt(5)),
                    keys.stream().map(
                            key -> new SimpleRecord(bytes("k" + key), new byte[seed % 10 == 0 ? 50_000 : 5]))
                            .toArray(SimpleRecord[]::new));
            if (random.nextInt(5) == 0)
                aborted.add(new AbortedTransaction(7, first, end, end));
            else
                IntStream.range(0, keys.size()).filter(i -> keys.get(i) == 0)
                        .forEach(i -> expected.add(first + i));
            log.put(end, MemoryRecords.withEndTransactionMarker(end++, 0, 0, 7, (short) 0,
                    new EndTransactionMarker(ControlRecordType.COMMIT, 0)).buffer());
        }
        long from = expected.get(3);
        long to = expected.get(expected.size() - 3);
        List<Long> within = expected.subList(3, expected.size() - 3);
        ScanStep.Source unsteady = (partition, offset) -> {
            clock.advanceMs(seed % 3 == 0 ? 0 : random.nextInt(30));
            return random.nextInt(30) == 0 ? new Pending(false) : read(partition, offset);
        };
        ScanRequest.Builder request = ScanRequest.newBuilder().setFilter(BY_KEY)
                .setMaxMatchesPerRange(1 + random.nextInt(60));

        assertThat(search(request, unsteady, from, to)).isEqualTo(within);
        assertThat(search(request.setNewestFirst(true), unsteady, from, to)).isEqualTo(within.reversed());
        assertThat(gaps).isEmpty();
    }

    @Test
    void aBatchThatDecompressesBeyondTheLimitIsAGap() {
        append(CompressionType.ZSTD, new SimpleRecord(bytes("k0"), new byte[MAX_BATCH_BYTES]));
        append(CompressionType.ZSTD, new SimpleRecord(bytes("k0"), null));

        assertThat(search(ScanRequest.newBuilder().setFilter(BY_KEY), this::read, 0, end))
                .containsExactly(1L);
        assertThat(gaps).singleElement().returns(0L, ScanGap::getFrom).returns(1L, ScanGap::getTo);
    }

    @Test
    void aBloomFilterPassesAllOfItsKeysAndFewOthers() {
        int sought = 10_000;
        for (int batch = 0; batch < 10; batch++)
            append(CompressionType.NONE, IntStream.range(batch * sought, (batch + 1) * sought)
                    .mapToObj(key -> new SimpleRecord(bytes("k" + key), null)).toArray(SimpleRecord[]::new));
        KeyBloomFilter filter = KeyBloomFilter
                .of(IntStream.range(0, sought).mapToObj(key -> ByteBuffer.wrap(bytes("k" + key))).toList());

        List<Long> passed = search(ScanRequest.newBuilder().setMaxMatchesPerRange(sought)
                .setFilter(ScanFilter.newBuilder().setKeyBloomFilter(filter.toBytes())), this::read, 0, end);

        assertThat(passed.get(sought - 1)).isEqualTo(sought - 1);
        assertThat(passed).hasSizeLessThan(sought + 300);
    }

    @Test
    void theBitsOfAKeyAreTheSameInEachRelease() {
        assertThat(BitSet.valueOf(
                KeyBloomFilter.of(List.of(ByteBuffer.wrap(bytes("123456789")))).toBytes().toByteArray()))
                .hasToString("{3, 146, 180}");
    }

    @Test
    void aDamagedBatchIsNotCountedAsSearched() {
        append(CompressionType.NONE, new SimpleRecord(bytes("a")));
        append(CompressionType.NONE, new SimpleRecord(bytes("b")));
        log.lastEntry().getValue().put(65, (byte) 9);

        assertThat(step(ScanRequest.newBuilder().setFilter(BY_KEY), this::read, 0, end))
                .returns(1L, ScannedRange::getReached).returns("CORRUPT_MESSAGE", ScannedRange::getObstacle);
    }

    @Test
    void nullDiffersFromEmptyAndTextDoesNotSpanFields() {
        append(CompressionType.NONE,
                new SimpleRecord(0, null, bytes("aaab"), new Header[] {new RecordHeader("h", null)}),
                new SimpleRecord(0, bytes(""), null,
                        new Header[] {new RecordHeader("h", bytes("")), new RecordHeader("h", bytes("aab"))}),
                new SimpleRecord(bytes("aa"), bytes("b")));
        ScanHeader.Builder header = ScanHeader.newBuilder().setName(ByteString.copyFromUtf8("h"));

        assertThat(matches(ScanFilter.newBuilder().setKey(ByteString.EMPTY))).containsExactly(1L);
        assertThat(matches(ScanFilter.newBuilder().setHeader(header))).containsExactly(0L, 1L);
        assertThat(matches(ScanFilter.newBuilder().setHeader(header.setValue(ByteString.EMPTY))))
                .containsExactly(1L);
        assertThat(matches(ScanFilter.newBuilder().setText(ByteString.copyFromUtf8("aab"))))
                .containsExactly(0L, 1L);
    }

    @Test
    void aFieldIsFoundOnlyAtItsPath() {
        append(CompressionType.NONE, Stream
                .of("{'a':{'b':42}}", "{'x':{'b':1},'a':[{'b':1},{'b':[42.0]}]}", "{'a':{'b':'42'}}",
                        "{'b':42}", "{'a':42}", "{'a':{'b':{'b':42}}}", "{'x':{'a':{'b':42}}}", "", "{'a':",
                        "[".repeat(100_000))
                .map(each -> new SimpleRecord(bytes(each.replace('\'', '"')))).toArray(SimpleRecord[]::new));

        assertThat(matches(ScanFilter.newBuilder().addFieldPath("a").addFieldPath("b").setFieldValue("42")))
                .containsExactly(0L, 1L, 2L);
        assertThat(gaps).singleElement().returns(8L, ScanGap::getFrom).returns(10L, ScanGap::getTo);
    }

    @Test
    void aKeyInJsonIsFoundInEverySpelling() {
        append(CompressionType.NONE, new SimpleRecord(bytes("{\"shop\":\"zü/7\"}"), null),
                new SimpleRecord(bytes("{\"shop\": \"z\\u00fc\\/7\"}"), null),
                new SimpleRecord(bytes("{\"shop\":\"zü /7\"}"), null),
                new SimpleRecord(bytes("{\"shop\""), null));

        assertThat(byKey("{ \"shop\" : \"zü\\/7\" }")).containsExactly(0L, 1L);
        assertThat(matches(ScanFilter.newBuilder().setKey(ByteString.copyFromUtf8("{\"shop\":\"zü/7\"}"))
                .setKeyIsBinary(true))).containsExactly(0L);
    }

    @Test
    void aKeyAndATextAreFoundAsTheirSchemaDecodesThem() {
        Header[] tagged = {new RecordHeader(SchemaIdFormat.KEY_HEADER, bytes("guid"))};
        append(CompressionType.NONE, new SimpleRecord(encoded("{\"id\":42}"), encoded("[\"GOLD\"]")),
                new SimpleRecord(encoded("{\"id\":421}"), null), new SimpleRecord(encoded("\"ann\""), null),
                new SimpleRecord(0, encoded("{\"id\":42}", ""), null, tagged));

        assertThat(byKey("{\"id\":42}")).containsExactly(0L, 3L);
        assertThat(byKey("{ \"id\" : 42 }")).containsExactly(0L, 3L);
        assertThat(byKey("{\"id\":42")).isEmpty();
        assertThat(byKey("ann")).containsExactly(2L);
        assertThat(byKey("\"ann\"")).containsExactly(2L);
        assertThat(byText("GOLD")).containsExactly(0L);
        assertThat(byText(":421")).containsExactly(1L);
        assertThat(gaps).isEmpty();
    }

    @Test
    void aStringOfJsonIsFoundWithOrWithoutItsEscapes() {
        String shown = "a\\\"b\\n\\u00a0";
        append(CompressionType.NONE,
                new SimpleRecord(encoded('"' + shown + '"'), bytes("{\"s\":\"" + shown + "\"}")),
                new SimpleRecord(encoded("\"a\""), bytes("{\"s\":\"a\"}")));

        for (String typed : List.of(shown, "a\"b\n\u00a0")) {
            assertThat(byKey(typed)).containsExactly(0L);
            assertThat(matches(ScanFilter.newBuilder().addFieldPath("s").setFieldValue(typed)))
                    .containsExactly(0L);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Köln | {"city":"K\\u00f6ln"} | true
            Köln | ` "K\\u00F6ln"` | true
            Köln | {"city":"K\\\\u00f6ln"} | false
            Köln | K\\u00f6ln | false
            a😀/<b> | ["a\\ud83d\\ude00\\/\\u003cb\\u003e"] | true
            say \\"hi\\"\\n | ["say \\u0022hi\\u0022\\u000a"] | true
            x\\u00a0y | ["x\\u00A0y"] | true
            ö | ["\\u00f | false
            "city": "Köln" | {"city":"K\\u00f6ln"} | true
            "a": [     1,     2   ],   "b" | {"a":[1,2],"b":0} | true
            "name": "Doe,  Jane" | {"name":"Doe,  Jane"} | true
            "name": "Doe, Jane" | {"name":"Doe,Jane"} | false
            """)
    void jsonIsFoundAsThePageOfItsRecordShowsIt(String typed, String stored, boolean isFound) {
        append(CompressionType.NONE, new SimpleRecord(null, bytes(stored)),
                new SimpleRecord(bytes(stored), null),
                new SimpleRecord(0, (byte[]) null, null, new Header[] {new RecordHeader("h", bytes(stored))}),
                new SimpleRecord(null, encoded(stored)));

        assertThat(byText(typed)).hasSize(isFound ? 4 : 0);
        assertThat(matches(ignoringCase().setText(ByteString.copyFromUtf8(typed.replace('ö', 'Ö')))))
                .hasSize(isFound ? 4 : 0);
    }

    @Test
    void aHeaderInJsonAndAFieldInQuotesAreFoundAsTheyAreShown() {
        append(CompressionType.NONE,
                new SimpleRecord(0, null, bytes("{\"to\":\"ann\",\"n\":12.50,\"v\":\"1.10\"}"),
                        new Header[] {new RecordHeader("h", bytes("[\"K\\u00f6ln\"]"))}));

        assertThat(matches(ScanFilter.newBuilder().setHeader(ScanHeader.newBuilder()
                .setName(ByteString.copyFromUtf8("h")).setValue(ByteString.copyFromUtf8("[ \"Köln\" ]")))))
                .hasSize(1);
        assertThat(matches(ScanFilter.newBuilder().addFieldPath("to").setFieldValue("\"ann\""))).hasSize(1);
        assertThat(matches(ScanFilter.newBuilder().addFieldPath("n").setFieldValue("\"12.5\""))).hasSize(1);
        assertThat(matches(ScanFilter.newBuilder().addFieldPath("v").setFieldValue("1.1"))).isEmpty();
    }

    @Test
    void aPreviewKeepsWhatASchemaNeeds() {
        Header[] tagged = IntStream.range(0, 30)
                .mapToObj(i -> new RecordHeader(i == 29 ? SchemaIdFormat.VALUE_HEADER : "h", bytes("guid")))
                .toArray(Header[]::new);
        append(CompressionType.NONE, new SimpleRecord(new byte[9_000]),
                new SimpleRecord(bytes("x".repeat(9_000))),
                new SimpleRecord(new byte[200_000]),
                new SimpleRecord(0, null, bytes("x".repeat(9_000)), tagged));

        List<ScanMatch> listed = step(
                ScanRequest.newBuilder().setPreviewBytes(100).setKeepsDecodable(true)
                        .setMaxMatchesPerRange(9),
                this::read, 0, end).getMatchesList();

        assertThat(listed).map(each -> each.getValue().size()).containsExactly(9_000, 100, 100, 9_000);
        assertThat(listed.getLast().getHeadersList().getLast().getName().toStringUtf8())
                .isEqualTo(SchemaIdFormat.VALUE_HEADER);
    }

    @Test
    void aStrayTimestampDoesNotMoveTheHorizonOn() {
        append(CompressionType.NONE, IntStream.range(0, 100)
                .mapToObj(i -> new SimpleRecord(i == 0 ? 5 : 1_000 + i, bytes("v")))
                .toArray(SimpleRecord[]::new));
        ScanRequest.Builder request = ScanRequest.newBuilder().setFilter(BY_KEY);

        assertThat(step(request, this::read, 1, end).getHorizonMs()).isEqualTo(1_001);
        assertThat(step(request.setNewestFirst(true), this::read, 0, end).getHorizonMs()).isEqualTo(1_099);
    }

    @Test
    void whatCannotBeDecodedIsAGapUnlessItMatchesElsewhere() {
        append(CompressionType.NONE, new SimpleRecord(encoded("\"ann\""), encoded("!")),
                new SimpleRecord(encoded("\"bob\""), encoded("!")));

        assertThat(byText("ann")).containsExactly(0L);
        assertThat(gaps).singleElement().returns(1L, ScanGap::getFrom).extracting(ScanGap::getReason)
                .asString()
                .contains("names a schema");
    }

    @Test
    void hexAndEscapesFindWhatIsShownInThatWay() {
        append(CompressionType.NONE, new SimpleRecord(new byte[] {1, 42}, new byte[] {-1, 'a', 'b'}),
                new SimpleRecord(bytes("ab"), bytes("ab")), new SimpleRecord(bytes("01 2a"), bytes("a\r\n")),
                new SimpleRecord(0, (byte[]) null, null,
                        new Header[] {new RecordHeader("h", new byte[] {7})}));

        assertThat(byKey("01 2a")).containsExactly(0L, 2L);
        assertThat(byKey("61 62")).isEmpty();
        assertThat(byText("61 62")).containsExactly(0L);
        assertThat(byText("ff")).isEmpty();
        assertThat(byText("a\\u000d")).containsExactly(2L);
        assertThat(matches(ScanFilter.newBuilder().setHeader(ScanHeader.newBuilder()
                .setName(ByteString.copyFromUtf8("h")).setValue(ByteString.copyFromUtf8("07")))))
                .containsExactly(3L);
    }

    @ParameterizedTest
    @CsvSource({"Order-17,oRDER-17", "Äpfel,äPFEL", "Straße,STRASSE", "STRAẞE,strasse", "ΟΔΌΣ,οδός",
        "Привет,пРИВЕТ",
        "İstanbul,istanbul", "ışık,IŞIK", "𐐀x,𐐨X", "日本a😀,日本A😀"})
    void eachConditionCanIgnoreCaseInAnyScript(String stored, String typed) {
        for (String each : List.of(stored, stored + "!", stored.substring(0, stored.length() - 1)))
            append(CompressionType.NONE,
                    new SimpleRecord(0, bytes(each), bytes("{\"%1$s\":\"%1$s\"}".formatted(each)),
                            new Header[] {new RecordHeader(each, bytes(each))}));
        ByteString sought = ByteString.copyFromUtf8(typed);

        for (ScanFilter.Builder whole : List.of(ScanFilter.newBuilder().setKey(sought),
                ScanFilter.newBuilder().setHeader(ScanHeader.newBuilder().setName(sought).setValue(sought)),
                ScanFilter.newBuilder().addFieldPath(typed).setFieldValue(typed))) {
            assertThat(matches(whole)).isEmpty();
            assertThat(matches(whole.setIgnoreCase(true))).containsExactly(0L);
        }
        assertThat(byText(typed)).isEmpty();
        assertThat(matches(ignoringCase().setText(sought))).containsExactly(0L, 1L);
    }

    @Test
    void caseIsIgnoredInWhatASchemaDecodesAndBetweenMalformedBytes() {
        append(CompressionType.NONE, new SimpleRecord(encoded("\"Änn\""), encoded("\"GOLD\"")),
                new SimpleRecord(encoded("{\"Id\":\"É\"}"),
                        new byte[] {-1, (byte) 0xe2, 'G', 'o', 'l', 'd', (byte) 0xc3}),
                new SimpleRecord(null, bytes("ß".repeat(400_000))), new SimpleRecord(bytes(""), null));

        assertThat(matches(ignoringCase().setKey(ByteString.copyFromUtf8("änn")))).containsExactly(0L);
        assertThat(matches(ignoringCase().setKey(ByteString.copyFromUtf8("{\"id\": \"é\"}"))))
                .containsExactly(1L);
        assertThat(matches(ignoringCase().setKey(ByteString.EMPTY))).containsExactly(3L);
        assertThat(matches(ignoringCase().setText(ByteString.copyFromUtf8("gold")))).containsExactly(0L, 1L);
        assertThat(matches(ignoringCase().setText(ByteString.copyFromUtf8("s".repeat(10_000)))))
                .containsExactly(2L);
    }

    @Test
    void numbersAndHexHaveNoCase() {
        append(CompressionType.NONE, new SimpleRecord(new byte[] {1, 'A'}, null),
                new SimpleRecord(new byte[] {1, 'a'}, null));
        ByteString number = ByteString.copyFrom(new byte[] {1, 'a'});

        assertThat(matches(ignoringCase().setKey(number).setKeyIsBinary(true))).containsExactly(1L);
        assertThat(matches(ignoringCase().setText(number).setTextIsBinary(true))).containsExactly(1L);
        assertThat(matches(ignoringCase().setKey(ByteString.copyFromUtf8("01 61")))).containsExactly(1L);
    }

    private static ScanFilter.Builder ignoringCase() {
        return ScanFilter.newBuilder().setIgnoreCase(true);
    }

    /** Its payloads are JSON backwards, after a zero unless a header names the schema. "!" is a damaged one. */
    static final class ReversingDecoder implements ValueSchemas.JsonDecoder {
        @Override
        public ByteBuffer toJson(@Nullable ByteBuffer header, ByteBuffer value) {
            return value;
        }

        @Override
        public String toShownText(@Nullable ByteBuffer header, ByteBuffer data) throws IOException {
            String json = new StringBuilder(
                    StandardCharsets.UTF_8.decode(data.position(header == null ? 1 : 0)))
                    .reverse().toString();
            if (json.equals("!"))
                throw new IOException("damaged");
            return json;
        }
    }

    private static byte[] encoded(String json) {
        return encoded(json, "\0");
    }

    private static byte[] encoded(String json, String prefix) {
        return bytes(prefix + new StringBuilder(json).reverse());
    }

    private List<Long> byKey(String key) {
        return matches(ScanFilter.newBuilder().setKey(ByteString.copyFromUtf8(key)));
    }

    private List<Long> byText(String text) {
        return matches(ScanFilter.newBuilder().setText(ByteString.copyFromUtf8(text)));
    }

    private List<Long> matches(ScanFilter.Builder filter) {
        return search(ScanRequest.newBuilder().setFilter(filter), this::read, 0, end);
    }

    private List<Long> search(ScanRequest.Builder request, ScanStep.Source source, long from, long to) {
        found.clear();
        while (from < to) {
            ScannedRange range = step(request, source, from, to);
            range.getMatchesList().forEach(each -> found.add(each.getOffset()));
            gaps.addAll(range.getGapsList());
            from = request.getNewestFirst() ? from : range.getReached();
            to = request.getNewestFirst() ? range.getReached() : to;
        }
        return found;
    }

    private ScannedRange step(ScanRequest.Builder request, ScanStep.Source source, long from, long to) {
        request.clearRanges().addRangesBuilder().setFrom(from).setTo(to);
        return new ScanStep(request.build(), source,
                new RecordMatcher(request.getFilter(), new ReversingDecoder()), clock, MAX_BATCH_BYTES).run()
                .getRanges(0);
    }

    /** Returns two batches, and a third without its last byte. */
    private Read read(int partition, long offset) {
        List<ByteBuffer> batches = log.tailMap(offset).values().stream().limit(3).toList();
        ByteBuffer bytes = ByteBuffer.allocate(batches.stream().mapToInt(ByteBuffer::remaining).sum());
        batches.forEach(each -> bytes.put(each.duplicate()));
        return new Found(new LogRegion(new SharedFile(new MemoryFile(bytes, () -> {})), 0,
                bytes.limit() - batches.size() / 3, Long.MAX_VALUE), aborted);
    }

    private void append(CompressionType codec, SimpleRecord... records) {
        log.put(end + records.length - 1, MemoryRecords
                .withTransactionalRecords(end, Compression.of(codec).build(), 7, (short) 0, 0, 0, records)
                .buffer());
        end += records.length;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
