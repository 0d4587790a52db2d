package io.tidemark.common.admin.redrive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.redrive.RedriveLoop.LetterRange;
import io.tidemark.common.admin.redrive.RedriveLoop.Services;
import io.tidemark.common.admin.redrive.RedriveLoop.Wanted;
import io.tidemark.common.text.TypedKey;
import io.tidemark.sim.SimulatedClock;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RedriveLoopTest {
    private static final int MAX_METADATA = 4_096;

    /** Too little for the offsets of some thousand scattered letters. */
    private static final int SHORT_METADATA = 700;

    private final SimulatedClock clock = new SimulatedClock();
    private final LogConsumer letters = new LogConsumer();
    private final LogConsumer originals = new LogConsumer();
    private final Destination destination = new Destination();
    private String output = "";

    /** Takes records and progress together, as a transaction does, or fails before it. */
    private static final class Destination implements LetterSender {
        private final List<Long> origins = new ArrayList<>();
        private final Map<Long, String> refused = new HashMap<>();
        private final List<Integer> sizes = new ArrayList<>();
        private OffsetAndMetadata progress = new OffsetAndMetadata(0);
        private int transactionsLeft = Integer.MAX_VALUE;

        @Override
        public Map<RestoredRecord, String> send(List<RestoredRecord> records, TopicPartition partition,
                OffsetAndMetadata committed) {
            if (transactionsLeft-- == 0)
                throw new IllegalStateException("killed");
            Map<RestoredRecord, String> notTaken = new HashMap<>();
            for (RestoredRecord each : records) {
                String reason = refused.get(each.letter().origin().offset());
                if (reason != null)
                    notTaken.put(each, "its topic refuses the record: " + reason);
            }
            if (notTaken.isEmpty()) {
                records.forEach(each -> origins.add(each.letter().origin().offset()));
                sizes.add(records.size());
                progress = committed;
            }
            return notTaken;
        }
    }

    /** Writes dead letters for the records 0 to n - 1 of the origin; every second one has the reason "poison". */
    private void write(int count) {
        write(count, i -> i % 2 == 0);
    }

    private void write(int count, IntPredicate isPoison) {
        List<ConsumerRecord<byte[], byte[]>> written = new ArrayList<>();
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            written.add(LetterFixture.letter(i, i, isPoison.test(i) ? "Poison" : "timeout"));
            records.add(LetterFixture.record(LetterFixture.ORDERS, i, 0, "k" + i % 5, "v" + i, Map.of()));
        }
        letters.log(LetterFixture.LETTERS, 0, count, written);
        originals.log(LetterFixture.ORDERS, 0, count, records);
    }

    private RedriveReport run(@Nullable String reason, @Nullable String key, long max, int maxMetadata)
            throws CommandException {
        StringWriter text = new StringWriter();
        RedriveReport report = new RedriveReport(null, false, _ -> {}, clock);
        new RedriveLoop(
                new Services(letters, new OriginalRecords(originals, clock),
                        new OriginTopics(Map.of("orders", 2, "gone", 0)), destination, clock),
                new Wanted("pack", new LetterFilter(Set.of(), reason, key), max, false), maxMetadata, report)
                .run(List.of(new LetterRange(LetterFixture.LETTERS, 0,
                        Objects.requireNonNull(letters.endOffsets(List.of(LetterFixture.LETTERS))
                                .get(LetterFixture.LETTERS)),
                        HandledLetters.of(destination.progress))));
        PrintWriter out = new PrintWriter(text);
        report.print(out);
        out.flush();
        output = text.toString();
        return report;
    }

    private RedriveReport run() throws CommandException {
        return run(null, null, Long.MAX_VALUE, MAX_METADATA);
    }

    @Test
    void eachLetterIsSentOnceWhateverTheFiltersAndCrashes() throws Exception {
        for (long seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            boolean isLong = seed % 4 == 0;
            int count = 1 + random.nextInt(isLong ? 5_000 : 120);
            int maxMetadata = isLong ? SHORT_METADATA : MAX_METADATA;
            write(count, _ -> random.nextBoolean());
            destination.progress = new OffsetAndMetadata(0);
            destination.origins.clear();
            for (int i = 0; i < 12; i++) {
                destination.transactionsLeft = random.nextInt(6);
                destination.refused.clear();
                if (random.nextInt(4) == 0)
                    destination.refused.put((long) random.nextInt(count), "too large");
                try {
                    run(random.nextBoolean() ? "poison" : null, random.nextInt(3) == 0 ? "k3" : null,
                            1 + random.nextInt(isLong ? 2_000 : 20), maxMetadata);
                } catch (IllegalStateException killed) {
                    assertThat(killed).hasMessage("killed");
                }
            }
            destination.refused.clear();
            destination.transactionsLeft = Integer.MAX_VALUE;
            run();
            assertThat(destination.origins).as("seed %d", seed).hasSize(count).doesNotHaveDuplicates();
            assertThat(destination.progress).isEqualTo(HandledLetters.before(count).toCommit());
        }
    }

    @Test
    void filtersAndTheMaximumLeaveTheOthersForLater() throws Exception {
        write(30);
        assertThat(run("POISON", null, 4, MAX_METADATA).sent()).isEqualTo(4);
        assertThat(destination.origins).containsExactly(0L, 2L, 4L, 6L);
        assertThat(run(null, "k2", Long.MAX_VALUE, MAX_METADATA).sent()).isEqualTo(5);
        assertThat(destination.origins).endsWith(7L, 12L, 17L, 22L, 27L);
        assertThat(run().sent()).isEqualTo(21);
        assertThat(run().sent()).isZero();
    }

    @Test
    void aKeyInJsonSelectsEachSpelling() throws Exception {
        write(3);
        List<String> keys = List.of("{\"shop\":\"Köln\"}", "{\"shop\":\"Bonn\"}",
                "{\"shop\": \"K\\u00f6ln\"}");
        originals.log(LetterFixture.ORDERS, 0, 3, IntStream.range(0, 3)
                .mapToObj(i -> LetterFixture.record(LetterFixture.ORDERS, i, 0, keys.get(i), "v", Map.of()))
                .toList());

        run(null, "{ \"shop\": \"Köln\" }", Long.MAX_VALUE, MAX_METADATA);

        assertThat(destination.origins).containsExactly(0L, 2L);
    }

    @Test
    void aStoredPassThatHasComparedBytesHasNotHandledOtherSpellings() {
        for (boolean isKeyExact : List.of(true, false)) {
            RedrivePass pass = new RedrivePass(0, 9,
                    new LetterFilter(Set.of(), null, new TypedKey("[1,2]"), isKeyExact),
                    new OriginTopics(Map.of()));

            LetterFilter stored = HandledLetters
                    .of(new HandledLetters(new HandledOffsets(0), List.of(pass)).toCommit())
                    .passes().getFirst().filter();

            assertThat(stored).isEqualTo(pass.filter());
            assertThat(stored.matchesKey(LetterFixture.bytes("[1, 2]"))).isEqualTo(!isKeyExact);
        }
    }

    @Test
    void whatCanNeverBeSentIsReportedOnceAndWhatIsInTheWayStays() throws Exception {
        Map<String, String> ofAnother = LetterFixture.headers(2, "poison");
        ofAnother.put("__dlq.errors.group", "another");
        Map<String, String> toNowhere = LetterFixture.headers(3, "poison");
        toNowhere.put("__dlq.errors.topic", "gone");
        Map<String, String> elsewhere = LetterFixture.headers(3, "poison");
        elsewhere.put("__dlq.errors.topic", "payments");
        Map<String, String> noPartition = LetterFixture.headers(3, "poison");
        noPartition.put("__dlq.errors.partition", "2");
        List<Map<String, String>> headers = List.of(Map.of("any", "thing"), ofAnother, toNowhere, elsewhere,
                noPartition, LetterFixture.headers(77, "\u001b[31mpoison"),
                LetterFixture.headers(1, "\u202epoison"));
        List<ConsumerRecord<byte[], byte[]>> written = new ArrayList<>();
        for (Map<String, String> each : headers)
            written.add(LetterFixture.record(LetterFixture.LETTERS, written.size(), 0, null, null, each));
        // Behind the last one is the marker of a transaction.
        letters.log(LetterFixture.LETTERS, 0, 8, written);
        originals.log(LetterFixture.ORDERS, 0, 2,
                List.of(LetterFixture.record(LetterFixture.ORDERS, 1, 0, "k", "v", Map.of())));
        assertThat(run().skipped()).isEqualTo(5);
        assertThat(destination.origins).containsExactly(1L);
        assertThat(output)
                .contains("?poison", "it has no header __dlq.errors.topic", "there is no topic 'gone'",
                        "the group does not read 'payments'", "'orders' has no partition 2",
                        "the record is no longer in orders-1")
                .doesNotContain("\u001b", "\u202e");
        assertThat(run().skipped()).isEqualTo(3);
        assertThat(destination.origins).hasSize(1);
        assertThat(destination.progress.offset()).isEqualTo(2);
        assertThat(HandledLetters.of(destination.progress).offsets().firstOpen(5)).isEqualTo(8);
    }

    @Test
    void aRecordWithTwoLettersIsSentOnce() throws Exception {
        write(10);
        letters.log(LetterFixture.LETTERS, 0, 3, List.of(LetterFixture.letter(0, 4, "poison"),
                LetterFixture.letter(1, 5, "poison"), LetterFixture.letter(2, 4, "poison")));
        assertThat(run().skipped()).isZero();
        assertThat(destination.origins).containsExactly(4L, 5L);
        assertThat(destination.progress).isEqualTo(HandledLetters.before(3).toCommit());
    }

    @Test
    void aLargeRecordHasATransactionOfItsOwn() throws Exception {
        write(5);
        originals.log(LetterFixture.ORDERS, 0, 5,
                IntStream.range(0, 5).mapToObj(i -> LetterFixture.record(LetterFixture.ORDERS, i, 0, "k",
                        "v".repeat(i == 2 ? RedriveLoop.LARGE_VALUE_BYTES : 1), Map.of())).toList());

        run();
        run();

        assertThat(destination.sizes).startsWith(2, 1, 2);
        assertThat(destination.origins).containsExactly(0L, 1L, 2L, 3L, 4L);
    }

    @Test
    void aRecordThatItsTopicRefusesDelaysNoOther() throws Exception {
        write(10);
        destination.refused.putAll(Map.of(2L, "too large", 5L, "too large"));
        RedriveReport report = run();
        assertThat(report.sent()).isEqualTo(8);
        assertThat(report.skipped()).isEqualTo(2);
        destination.refused.clear();
        assertThat(run().sent()).isEqualTo(2);
        assertThat(destination.origins).hasSize(10).doesNotHaveDuplicates();
    }

    /** Too many for their offsets: without a bound on the metadata they would take 6,000 characters. */
    @Test
    void anyNumberOfScatteredLettersIsSentWithLittleToRemember() throws Exception {
        Random random = new Random(1);
        write(40_000, _ -> random.nextInt(3) == 0);
        long poisons = run("poison", null, Long.MAX_VALUE, MAX_METADATA).sent();
        assertThat(poisons).isBetween(13_000L, 14_000L);
        assertThat(destination.progress.metadata()).hasSizeLessThan(500);
        assertThat(run("poison", null, Long.MAX_VALUE, MAX_METADATA).sent()).isZero();
        long ofKey = run(null, "k1", Long.MAX_VALUE, MAX_METADATA).sent();
        assertThat(ofKey).isBetween(5_000L, 5_700L);
        assertThat(run().sent()).isEqualTo(40_000 - poisons - ofKey);
        assertThat(destination.origins).doesNotHaveDuplicates();
        assertThat(destination.progress).isEqualTo(HandledLetters.before(40_000).toCommit());
    }

    @Test
    void itEndsBeforeTheProgressIsTooLongToBeStored() throws Exception {
        Random random = new Random(1);
        write(400, _ -> random.nextInt(4) == 0);
        assertThatThrownBy(() -> run("poison", null, Long.MAX_VALUE, 40)).isInstanceOf(CommandException.class)
                .hasMessageContaining("offset.metadata.max.bytes");
        assertThat(destination.origins).hasSizeBetween(1, 60);
        assertThat(destination.progress.metadata()).hasSizeLessThanOrEqualTo(40);
        run();
        assertThat(destination.origins).hasSize(400).doesNotHaveDuplicates();
    }

    @Test
    void manyHandledLettersAreNotReadAgain() throws Exception {
        write(20_000);
        HandledOffsets handled = new HandledOffsets(0);
        handled.add(1, 19_990);
        destination.progress = new HandledLetters(handled, List.of()).toCommit();
        assertThat(run().sent()).isEqualTo(11);
        assertThat(letters.polls()).isLessThan(5);
    }
}
