package io.tidemark.common.admin.records;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.records.SearchCursor.Span;
import io.tidemark.common.status.ScanRange;
import io.tidemark.common.status.ScanRequest;
import io.tidemark.common.status.ScanResponse;
import io.tidemark.common.status.ScannedRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One leader has six partitions, and scans 1,000 offsets in a step. Offset N of partition P has the time 6N + P. */
class TopicSearchTest {
    private static final int PARTITIONS = 6;
    private static final int OFFSETS_PER_STEP = 1_000;

    private final List<String> notes = new ArrayList<>();
    private final ModelledLeader leader = new ModelledLeader();
    private LongPredicate isMatch = _ -> true;
    private ByteString value = ByteString.EMPTY;
    private boolean reportsHorizons = true;
    private long offlineUntilMs;
    private long nowMs;
    private long scannedOffsets;

    private final class ModelledLeader implements SearchLeaders {
        @Override
        public Map<Integer, Node> find(String topic, Uuid topicId) {
            Map<Integer, Node> leaders = new HashMap<>();
            IntStream.range(nowMs < offlineUntilMs ? 1 : 0, PARTITIONS)
                    .forEach(each -> leaders.put(each, new Node(1, "leader", 1)));
            return leaders;
        }

        @Override
        public Map<Node, ScanResponse> scan(Map<Node, ScanRequest> requests) {
            Map<Node, ScanResponse> responses = new HashMap<>();
            requests.forEach((node, request) -> {
                ScanResponse.Builder response = ScanResponse.newBuilder();
                long limit = scannedOffsets + OFFSETS_PER_STEP;
                request.getRangesList().stream().takeWhile(_ -> scannedOffsets < limit)
                        .forEach(each -> response.addRanges(scanBackwards(each, request, limit)));
                responses.put(node, response.build());
            });
            return responses;
        }

        private ScannedRange.Builder scanBackwards(ScanRange range, ScanRequest request, long limit) {
            ScannedRange.Builder result = ScannedRange.newBuilder().setPartition(range.getPartition());
            if (reportsHorizons)
                result.setHorizonMs((range.getTo() - 1) * PARTITIONS + range.getPartition());
            for (long offset = range.getTo() - 1; offset >= range.getFrom() && scannedOffsets < limit
                    && result.getMatchesCount() < request
                            .getMaxMatchesPerRange(); offset--, scannedOffsets++) {
                long timestamp = offset * PARTITIONS + range.getPartition();
                result.setReached(offset);
                if (isMatch.test(timestamp))
                    result.addMatchesBuilder().setOffset(offset).setTimestamp(timestamp).setValue(value);
            }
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

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void rareMatchesKeepTheirOrderThoughEachStepBeginsAtAUrl(boolean hasHorizons) throws CommandException {
        reportsHorizons = hasHorizons;
        isMatch = time -> time % 4_999 == 0;
        List<Long> found = new ArrayList<>();
        for (SearchCursor cursor = newestOf(10_000); cursor.left() > 0;) {
            TopicSearch search = search(SearchCursor.decode(cursor.encode()));
            search.next(1, true).forEach(each -> found.add(each.timestamp()));
            cursor = search.cursor();
            assertThat(scannedOffsets).as("offsets scanned of 60,000").isLessThan(61_000);
        }

        assertThat(found).isEqualTo(expected(10_000));
    }

    @Test
    void aRecentMatchDoesNotWaitForTheEndOfTheOtherPartitions() throws CommandException {
        isMatch = time -> time == 5_999_000;
        TopicSearch search = search(newestOf(1_000_000));

        assertThat(take(search, 1)).containsExactly(5_999_000L);
        assertThat(scannedOffsets).isLessThan(20_000);
    }

    @Test
    void largeMatchesThatCannotBeHeldAreFoundAgain() throws CommandException {
        value = ByteString.copyFrom(new byte[300_000]);

        assertThat(take(search(newestOf(40)), Integer.MAX_VALUE)).isEqualTo(expected(40));
        assertThat(scannedOffsets).isGreaterThan(40 * PARTITIONS);
    }

    @Test
    void theOrderOutlastsAFailover() throws CommandException {
        offlineUntilMs = 2_000;
        TopicSearch search = search(newestOf(10));

        assertThat(search.next(50, true)).isEmpty();
        assertThat(search.isWaiting()).isTrue();
        assertThat(take(search, Integer.MAX_VALUE)).isEqualTo(expected(10));
        assertThat(notes).isEmpty();
    }

    @Test
    void aLongerOutageHidesNoOtherPartitionAndIsNamed() throws CommandException {
        offlineUntilMs = 60_000;
        TopicSearch search = search(newestOf(10));

        assertThat(take(search, 50))
                .isEqualTo(expected(10).stream().filter(each -> each % PARTITIONS > 0).toList());
        assertThat(nowMs).isLessThan(2 * PartitionSearch.PATIENCE_MS);
        assertThat(search.isWaiting()).isFalse();
        assertThat(notes).singleElement().asString().contains("without partition 0");
        assertThat(take(search, Integer.MAX_VALUE)).hasSize(10);
    }

    private static SearchCursor newestOf(long offsets) {
        return new SearchCursor(new Uuid(1, 1),
                IntStream.range(0, PARTITIONS).mapToObj(each -> Span.of(each, offsets, 0)).toList(), 0);
    }

    private TopicSearch search(SearchCursor cursor) {
        return new TopicSearch(leader, ScanRequest.getDefaultInstance(), cursor, notes::add);
    }

    private static List<Long> take(TopicSearch search, int count) throws CommandException {
        List<Long> found = new ArrayList<>();
        while (found.size() < count && search.cursor().left() > 0)
            search.next(Math.min(100, count - found.size()), true)
                    .forEach(each -> found.add(each.timestamp()));
        return found;
    }

    private List<Long> expected(long offsets) {
        return LongStream.range(0, offsets * PARTITIONS).filter(isMatch).boxed().toList().reversed();
    }
}
