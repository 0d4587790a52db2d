package io.tidemark.common.admin.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.audit.AuditQuestion.Period;
import io.tidemark.common.admin.audit.AuditTrail.Bounds;
import io.tidemark.common.admin.records.SearchCursor;
import io.tidemark.common.admin.records.SearchCursor.Span;
import io.tidemark.common.admin.records.SearchLeaders;
import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.audit.AuditEntry;
import io.tidemark.common.audit.AuditEntry.Kind;
import io.tidemark.common.audit.AuditEntry.Result;
import io.tidemark.common.audit.AuditEvent;
import io.tidemark.common.audit.AuditJson;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.audit.AuditTopic;
import io.tidemark.common.status.ScanMatch;
import io.tidemark.common.status.ScanRange;
import io.tidemark.common.status.ScanRequest;
import io.tidemark.common.status.ScanResponse;
import io.tidemark.common.status.ScannedRange;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Times are in hours. One leader has the trail, and scans ten offsets in a step, which takes a second. */
class TrailSearchTest {
    private static final long HOUR_MS = 3_600_000;
    private static final int OFFSETS_PER_STEP = 10;
    private static final Node LEADER = new Node(1, "leader", 1);
    private static final AuditActor ANN = new AuditActor("User:ann", "10.0.0.1");
    private static final AuditEntry CHANGE = AuditEntry.of(Kind.CHANGE, ANN, "CreateTopics",
            AuditResource.topic("orders"));
    private static final AuditEntry READ = AuditEntry.of(Kind.READ, ANN, "Fetch",
            AuditResource.topic("orders"));
    private static final AuditEntry LOSS = AuditEntry.of(Kind.LOSS, AuditActor.CLUSTER, "Loss",
            AuditResource.CLUSTER);

    private final List<List<ScanMatch>> logs = Stream.<List<ScanMatch>>generate(ArrayList::new)
            .limit(AuditTopic.PARTITIONS).toList();
    private final long[] starts = new long[AuditTopic.PARTITIONS];
    private Bounds bounds = new Bounds(100, 1 << 20, Duration.ofMinutes(5));
    private Set<EventCategory> categories = Set.of();
    private List<Integer> brokers = List.of();
    private @Nullable String configured = "read";
    private int leaderless = -1;
    private int unavailable = -1;
    private long nowMs;
    private long scanned;

    private final class ModelledLeader implements SearchLeaders {
        @Override
        public Map<Integer, Node> find(String topic, Uuid topicId) {
            return IntStream.range(0, logs.size()).filter(each -> each != leaderless).boxed()
                    .collect(Collectors.toMap(each -> each, _ -> LEADER));
        }

        @Override
        public Map<Node, ScanResponse> scan(Map<Node, ScanRequest> requests) {
            nowMs += 1_000;
            return requests.values().stream().collect(Collectors.toMap(_ -> LEADER,
                    each -> ScanResponse.newBuilder().addRanges(scan(each, each.getRanges(0))).build()));
        }

        private ScannedRange.Builder scan(ScanRequest request, ScanRange range) {
            ScannedRange.Builder result = ScannedRange.newBuilder().setPartition(range.getPartition());
            List<ScanMatch> rest = logs.get(range.getPartition()).subList((int) range.getFrom(),
                    (int) range.getTo());
            (request.getNewestFirst() ? rest.reversed() : rest).stream()
                    .limit(Math.min(OFFSETS_PER_STEP, request.getMaxMatchesPerRange())).forEach(each -> {
                        scanned++;
                        result.setReached(each.getOffset() + (request.getNewestFirst() ? 0 : 1))
                                .setHorizonMs(each.getTimestamp());
                        if (each.getValue().toStringUtf8()
                                .contains(request.getFilter().getText().toStringUtf8()))
                            result.addMatches(each);
                    });
            return result;
        }

        @Override
        public void pause(long millis) {
            nowMs += millis;
        }

        @Override
        public long monotonicMs() {
            return nowMs;
        }
    }

    private void append(int partition, long appendedAt, byte[] value) {
        List<ScanMatch> log = logs.get(partition);
        log.add(ScanMatch.newBuilder().setOffset(log.size()).setTimestamp(appendedAt * HOUR_MS)
                .setValue(ByteString.copyFrom(value)).build());
    }

    private void append(int partition, long appendedAt, long time, AuditEntry entry) {
        append(partition, appendedAt,
                AuditJson.write(new AuditEvent(partition + "-" + time, "c", 1, hour(time), entry)));
    }

    private static Instant hour(long hour) {
        return Instant.ofEpochMilli(hour * HOUR_MS);
    }

    private AuditAnswer ask() throws CommandException {
        return ask(Optional.empty(), Optional.empty());
    }

    private AuditAnswer ask(Optional<Instant> since, Optional<Instant> until) throws CommandException {
        SearchCursor all = new SearchCursor(Uuid.ONE_UUID, IntStream.range(0, logs.size())
                .filter(each -> each != unavailable)
                .mapToObj(each -> Span.of(each, logs.get(each).size(), starts[each])).toList(), 0);
        AuditQuestion question = new AuditQuestion(categories, "orders", "", "", "", "", "",
                new Period(since, until));
        TrailRanges ranges = new TrailRanges(new ModelledLeader(), all, all,
                nowMs + bounds.timeout().toMillis());
        NewestEvents found = new NewestEvents(bounds);
        Caveats caveats = new Caveats(ms -> "hour " + ms / HOUR_MS);
        TrailCoverage coverage = new TrailCoverage(ranges, question, caveats);
        coverage.checkReach();
        if (!brokers.isEmpty())
            coverage.checkBrokers(brokers);
        coverage.checkTopic(configured);
        new TrailSearch(question, found, caveats).run(ranges);
        return caveats.answer(found);
    }

    private static List<Long> hours(AuditAnswer answer) {
        return answer.events().stream().map(each -> each.event().time().toEpochMilli() / HOUR_MS).toList();
    }

    @Test
    void eventsAreMergedByTheirOwnTimesAndOneThatWasStoredTwiceIsShownOnce() throws CommandException {
        append(0, 1, 1, CHANGE);
        append(0, 5, 5, CHANGE);
        append(2, 9, 3, READ);
        append(2, 9, 3, READ);

        AuditAnswer answer = ask();

        assertThat(hours(answer)).containsExactly(5L, 3L, 1L);
        assertThat(answer.isComplete()).isTrue();
        assertThat(answer.notes()).containsExactly("The trail reaches back to hour 1.");
        assertThat(hours(ask(Optional.of(hour(3)), Optional.of(hour(3))))).containsExactly(3L);
    }

    @Test
    void aCutAnswerHasTheNewestEventsThoughOlderOnesWereAppendedLaterAndScansNoFurther()
            throws CommandException {
        IntStream.range(100, 1_000).forEach(each -> append(1, each, each, CHANGE));
        IntStream.range(0, 30).forEach(each -> append(1, 1_000, each, CHANGE));
        bounds = new Bounds(3, 1 << 20, bounds.timeout());

        AuditAnswer answer = ask();

        assertThat(hours(answer)).containsExactly(999L, 998L, 997L);
        assertThat(answer.gaps()).isEmpty();
        assertThat(answer.summary()).isEqualTo("The answer is cut after the newest 3 events.");
        assertThat(scanned).isLessThan(60);
        assertThat(hours(ask(Optional.empty(), answer.cutAt()))).containsExactly(996L, 995L, 994L);
    }

    @Test
    void largeEventsCutTheAnswerWithoutLeavingAHole() throws CommandException {
        append(0, 1, 1, CHANGE);
        append(0, 2, 2, CHANGE.withDetails(Map.of("large", "x".repeat(5_000))));
        append(0, 3, 3, CHANGE);
        bounds = new Bounds(100, 2_000, bounds.timeout());

        assertThat(hours(ask())).containsExactly(3L);
        assertThat(ask().cutAt()).contains(hour(2));
    }

    @Test
    void aLossThatWasReportedAfterThePeriodStillMakesTheAnswerIncomplete() throws CommandException {
        append(1, 1, 1, LOSS.withCount(100));
        append(1, 5, 5, LOSS.withCount(7));
        append(0, 9, 9, LOSS.withCount(0));

        AuditAnswer answer = ask(Optional.of(hour(2)), Optional.of(hour(6)));

        assertThat(hours(answer)).containsExactly(5L);
        assertThat(answer.gaps())
                .containsExactly(
                        "The trail has lost at least 7 events, which it reported between hour 5 and hour 9.");
    }

    @Test
    void whatABrokerHasLostIsNoGapAmongChangesOfAcls() throws CommandException {
        append(0, 1, 1, AuditEntry.loss(AuditResource.broker(1), 0, Result.UNKNOWN, "It was killed."));
        assertThat(ask().isComplete()).isFalse();

        categories = Set.of(EventCategory.ACLS);
        assertThat(ask().isComplete()).isTrue();
        assertThat(ask().notes()).anyMatch(each -> each.contains("a failed attempt may be"));

        append(0, 2, 2, LOSS.withCount(3));
        assertThat(ask().isComplete()).isFalse();
    }

    @Test
    void deletedEventsAreAGapOnlyIfThePeriodBeginsBeforeTheOldestThatRemains() throws CommandException {
        append(2, 1, 1, READ);
        append(2, 5, 5, READ);
        starts[2] = 1;
        String deleted = "Older reads, writes and logins are deleted; the oldest that remains is from hour 5.";

        assertThat(ask(Optional.of(hour(2)), Optional.empty()).gaps()).containsExactly(deleted);
        assertThat(ask(Optional.empty(), Optional.of(hour(2))).gaps()).containsExactly(deleted);
        for (AuditAnswer each : List.of(ask(), ask(Optional.of(hour(6)), Optional.empty()))) {
            assertThat(each.isComplete()).isTrue();
            assertThat(each.notes()).contains(deleted);
        }
    }

    @Test
    void whatCannotBeSearchedOrReadIsNamedAndTheRestIsStillSearched() throws CommandException {
        append(0, 1, 1, CHANGE);
        IntStream.range(0, 200).forEach(each -> append(1, each, "{}".getBytes(StandardCharsets.UTF_8)));
        leaderless = 0;
        unavailable = 2;

        AuditAnswer answer = ask();

        assertThat(answer.summary()).isEqualTo("Found 0 events, but the answer may be incomplete.");
        assertThat(answer.gaps()).containsExactly(
                "The reads, writes and logins were not searched: partition 2 of __tidemark_audit is unavailable.",
                "The changes of the metadata were not searched. Partition 0 cannot be read now: it has no leader.",
                "Skipped 200 records that this release cannot read as events.");
    }

    @Test
    void aSearchThatRunsOutOfTimeSaysHowFarItHasCome() throws CommandException {
        IntStream.range(0, 1_000).forEach(each -> append(2, each, each, READ));
        bounds = new Bounds(100, 1 << 20, Duration.ofSeconds(3));

        assertThat(ask().gaps()).singleElement().asString()
                .contains("logins before hour 980 were not searched");
    }

    @Test
    void aRunningBrokerThatHasStoppedRecordingOrNeverBegunIsNamed() throws CommandException {
        brokers = List.of(1, 2);
        append(1, 1, 1, AuditEntry.of(Kind.CHANGE, AuditActor.CLUSTER, "StartAudit", AuditResource.CLUSTER));
        assertThat(ask().gaps()).singleElement().asString().startsWith("The trail is off on broker 2:");

        brokers = List.of(1);
        append(1, 5, 5, AuditEntry.of(Kind.CHANGE, AuditActor.CLUSTER, "StopAudit", AuditResource.CLUSTER));

        assertThat(ask(Optional.of(hour(9)), Optional.empty()).gaps()).singleElement().asString()
                .startsWith("The trail is off on broker 1 since hour 5:");
        assertThat(ask(Optional.empty(), Optional.of(hour(4))).gaps()).isEmpty();
    }

    @Test
    void readsThatWereNotRecordedAreAGapAlsoForAUserWhoCannotSeeTheConfigs() throws CommandException {
        Map<String, String> recorded = Map.of("audit.operations", "write, read");
        configured = "write";
        assertThat(ask().isComplete()).isTrue();
        categories = Set.of(EventCategory.READS);
        assertThat(ask().gaps()).singleElement().asString()
                .startsWith("The reads of 'orders' are not recorded:");

        configured = null;
        assertThat(ask().gaps()).singleElement().asString().contains("configs cannot be read");
        append(0, 5, 5, CHANGE.withValues(Map.of(), recorded));
        assertThat(ask(Optional.of(hour(6)), Optional.empty()).gaps()).isEmpty();
        assertThat(ask(Optional.of(hour(4)), Optional.empty()).gaps())
                .containsExactly("The reads of 'orders' are recorded since hour 5.");
        append(0, 7, 7, CHANGE.withValues(recorded, Map.of()));
        assertThat(ask().gaps()).singleElement().asString().contains("are not recorded since hour 7");
    }

    @Test
    void namesStayTextInCsvAndJson() throws CommandException {
        append(0, 1, 1, AuditEntry.of(Kind.CHANGE, new AuditActor("=cmd|\"x\"\n\u202e", ""), "AlterConfigs",
                AuditResource.topic("orders"))
                .withValues(Map.of("a", "1", "b", "2"), Map.of("a", "3", "c", "4")));
        StringWriter csv = new StringWriter();
        StringWriter json = new StringWriter();

        ask().writeCsv(new PrintWriter(csv));
        ask().writeJson(new PrintWriter(json));

        assertThat(csv.toString()).hasLineCount(2).contains(
                "\"1970-01-01T01:00:00.000Z\",\"'=cmd|\"\"x\"\"\\u000a\\u202e\"",
                "\"a: 1 -> 3; removed b=2; added c=4\"");
        assertThat(json.toString()).hasLineCount(1).contains("\"user\":\"=cmd|\\\"x\\\"\\n\\u202e\"");
    }
}
