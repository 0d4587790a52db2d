package io.tidemark.broker.share.deadletter;

import static io.tidemark.broker.share.deadletter.DeadLetterFixture.LETTERS;
import static io.tidemark.broker.share.deadletter.DeadLetterFixture.OPEN;
import static io.tidemark.broker.share.deadletter.DeadLetterFixture.OTHER;
import static io.tidemark.broker.share.deadletter.DeadLetterFixture.SELF;
import static io.tidemark.broker.share.deadletter.DeadLetterFixture.SOURCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.Seeds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.Record;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The leaders of the dead-letter partitions move between broker 1, with real logs, and broker 2, which crashes, refuses
 * letters and answers late. The leaders of the records' partitions change, too. Each record that is given up gets a
 * letter, and exactly one unless an answer was lost.
 */
@ExtendWith(QuietLogging.class)
class UnreliableLeaderTest {
    private static final int PARTITIONS = 3;
    private static final int ROUNDS = 120;
    private static final int MAX_LATE_MS = 2_000;
    private static final int RECORDS = 200;
    private static final List<Errors> REFUSALS = List.of(Errors.NOT_LEADER_OR_FOLLOWER,
            Errors.NOT_ENOUGH_REPLICAS, Errors.KAFKA_STORAGE_ERROR, Errors.UNKNOWN_TOPIC_ID);

    @Test
    void eachRecordHasOneLetterUnlessAnAnswerWasLost() {
        int[] doubled = new int[1];
        Seeds.forEach(60, seed -> doubled[0] += new Run(seed).run());
        assertThat(doubled[0]).isPositive();
    }

    /** A record of the source topic. */
    private record Place(int partition, long offset) {}

    /** Records that are given up together. */
    private record Range(int partition, long first, long last) {
        List<Place> places() {
            List<Place> places = new ArrayList<>();
            for (long offset = first; offset <= last; offset++)
                places.add(new Place(partition, offset));
            return places;
        }
    }

    /** One seed. */
    private static final class Run {
        private final SeededRandomness random;
        private final DeadLetterFixture fixture = new DeadLetterFixture();
        private final long[] nextOffsets = new long[PARTITIONS];
        private final Set<Range> pending = new HashSet<>();
        private final Set<Place> unsure = new HashSet<>();
        private final Map<Place, Integer> written = new TreeMap<>(
                Comparator.comparingInt(Place::partition).thenComparingLong(Place::offset));
        private final Set<Integer> led = new TreeSet<>(Set.of(0, 1, 2));
        private boolean isCalm;

        Run(long seed) {
            random = new SeededRandomness(seed);
            fixture.topic(LETTERS, 2, OPEN, SELF, OTHER);
            for (int partition = 0; partition < 2; partition++)
                fixture.lead(SELF, LETTERS, partition);
            fixture.group("errors.deadletterqueue.copy.record.enable", random.oneIn(2) ? "true" : "false");
            for (int partition = 0; partition < PARTITIONS; partition++)
                for (int i = 0; i < RECORDS / 4; i++)
                    fixture.append(partition, Compression.NONE, fixture.record("k" + i, "v"));
        }

        /** Returns how many letters there are too many. */
        int run() {
            for (int i = 0; i < ROUNDS; i++) {
                act();
                passMs(random.nextInt(300));
            }
            isCalm = true;
            for (int partition = 0; partition < PARTITIONS; partition++)
                lead(partition, SELF);
            for (int i = 0; i < 100 && !pending.isEmpty(); i++)
                passMs(500);
            assertThat(pending).isEmpty();
            return check();
        }

        private void act() {
            switch (random.nextInt(10)) {
                case 0 -> fixture.lead(random.oneIn(2) ? SELF : OTHER, LETTERS, random.nextInt(2));
                case 1 -> lead(random.nextInt(PARTITIONS), random.oneIn(2) ? SELF : OTHER);
                default -> giveUp(random.nextInt(PARTITIONS));
            }
        }

        private void giveUp(int partition) {
            long first = nextOffsets[partition];
            if (!led.contains(partition) || first >= RECORDS)
                return;
            Range next = new Range(partition, first, first + random.nextInt(random.oneIn(4) ? 20 : 2));
            nextOffsets[partition] = next.last() + 1;
            giveUp(next);
        }

        private void giveUp(Range range) {
            pending.add(range);
            fixture.reject(range.partition(), range.first(), range.last(), () -> pending.remove(range));
        }

        /** Lets another broker lead a source partition; once this one leads it again, it gives up what is left. */
        private void lead(int partition, int broker) {
            if (led.contains(partition) == (broker == SELF))
                return;
            fixture.lead(broker, SOURCE, partition);
            if (broker == OTHER) {
                led.remove(partition);
                return;
            }
            led.add(partition);
            for (Range each : List.copyOf(pending)) {
                if (each.partition() == partition) {
                    unsure.addAll(each.places());
                    giveUp(each);
                }
            }
        }

        private void passMs(long ms) {
            for (long left = ms; left >= 0; left -= 10) {
                fixture.passMs(10);
                while (!fixture.sent.isEmpty())
                    serve(fixture.sent.remove());
            }
        }

        // ---- broker 2

        private void serve(DeadLetterFixture.Sent sent) {
            int chance = isCalm ? 99 : random.nextInt(12);
            if (chance == 0) {
                answer(sent, null);
            } else if (chance == 1) {
                append(sent);
                sent.batch().records().forEach(each -> unsure.add(place(each)));
                answer(sent, null);
            } else if (chance < 5) {
                answer(sent, response(REFUSALS.get(random.nextInt(REFUSALS.size()))));
            } else {
                append(sent);
                answer(sent, response(Errors.NONE));
            }
        }

        private void append(DeadLetterFixture.Sent sent) {
            sent.batch().records().forEach(each -> written.merge(place(each), 1, Integer::sum));
        }

        private static Place place(Record letter) {
            return new Place(Integer.parseInt(DeadLetterFixture.header(letter, "partition")),
                    Long.parseLong(DeadLetterFixture.header(letter, "offset")));
        }

        private static ProduceResponseData response(Errors error) {
            ProduceResponseData response = new ProduceResponseData();
            response.responses().add(new TopicProduceResponse().setPartitionResponses(
                    List.of(new PartitionProduceResponse().setErrorCode(error.code()))));
            return response;
        }

        private void answer(DeadLetterFixture.Sent sent, @Nullable ApiMessage response) {
            fixture.shard.schedule(random.oneIn(3) ? random.nextInt(MAX_LATE_MS) : 0,
                    () -> sent.callback().accept(response));
        }

        // ---- the result

        private int check() {
            for (int partition = 0; partition < 2; partition++) {
                fixture.lead(SELF, LETTERS, partition);
                fixture.records(partition).forEach(each -> written.merge(place(each), 1, Integer::sum));
            }
            int doubled = 0;
            for (int partition = 0; partition < PARTITIONS; partition++) {
                for (long offset = 0; offset < nextOffsets[partition]; offset++) {
                    Place place = new Place(partition, offset);
                    int letters = written.getOrDefault(place, 0);
                    assertThat(letters).as("letters of %s", place).isPositive();
                    if (!unsure.contains(place))
                        assertThat(letters).as("letters of %s", place).isOne();
                    doubled += letters - 1;
                }
            }
            return doubled;
        }
    }
}
