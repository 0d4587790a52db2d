package io.tidemark.broker.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.protobuf.ByteString;
import io.tidemark.broker.sim.ClusterProducers;
import io.tidemark.broker.sim.ClusterSeed;
import io.tidemark.broker.sim.ClusterWorld;
import io.tidemark.broker.sim.SimulatedPartition;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.records.SearchCursor;
import io.tidemark.common.admin.records.SearchCursor.Span;
import io.tidemark.common.admin.records.SearchLeaders;
import io.tidemark.common.admin.records.TopicSearch;
import io.tidemark.common.status.ScanFilter;
import io.tidemark.common.status.ScanRequest;
import io.tidemark.replication.partition.History.ObservedRecord;
import io.tidemark.sim.Campaign;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.Seeds;
import io.tidemark.sim.SimulatedScheduler;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The pages and the export of a search have each match once, on three brokers whose leaders change meanwhile. */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
class SearchInClusterTest {
    private static final int PARTITIONS = 6;
    private static final int ROWS = 10;
    private static final long MAX_SEARCH_MS = 600_000;
    /** A record begins with its number, so this byte occurs in one of 256 records, and in 256 that are adjacent. */
    private static final byte SOUGHT = 1;
    private static final ScanRequest QUERY = ScanRequest.newBuilder().setTopic("t").setFilter(
            ScanFilter.newBuilder().setText(ByteString.copyFrom(new byte[] {SOUGHT})).setTextIsBinary(true))
            .build();

    private int faults;

    /** Keeps all records, with timestamps that are in order within each partition. */
    private static final class SearchedRecords extends ClusterProducers {
        private final List<String> matches = new ArrayList<>();
        private final List<Span> newestFirst = new ArrayList<>();

        @Override
        public boolean losesRecords() {
            return false;
        }

        @Override
        public Map<String, String> settings(ClusterSeed seed) {
            return Map.of("message.timestamp.type", "LogAppendTime");
        }

        @Override
        public void compare(SimulatedPartition partition, List<ObservedRecord> log) {
            super.compare(partition, log);
            int number = partition.id().partition();
            if (newestFirst.stream().anyMatch(each -> each.partition() == number))
                return;
            newestFirst.add(Span.of(number, log.isEmpty() ? 0 : log.getLast().offset() + 1, 0));
            log.stream().filter(each -> (byte) each.value() == SOUGHT || (byte) (each.value() >> 8) == SOUGHT)
                    .forEach(each -> matches.add(number + "@" + each.offset()));
        }
    }

    @Test
    void pagesAreInTheOrderOfTimeAndTheExportIsWhole() {
        Seeds.forEach(2, 300, seed -> assertThatCode(() -> run(seed)).doesNotThrowAnyException());
        assertThat(faults).isPositive();
    }

    private void run(long seed) throws CommandException {
        SearchedRecords records = new SearchedRecords();
        ClusterWorld world = new ClusterWorld(clusterOf(seed), new SimulatedScheduler(seed), records, null);
        world.run();
        SimulatedSearchLeaders leaders = new SimulatedSearchLeaders(world);
        SearchCursor start = new SearchCursor(world.partitions.getFirst().id().topicId(), records.newestFirst,
                0);
        List<String> notes = new ArrayList<>();
        List<ConsumerRecord<byte[], byte[]>> listed = new ArrayList<>();
        List<SearchCursor> pages = new ArrayList<>(List.of(start));
        while (pages.getLast().left() > 0) {
            TopicSearch call = new TopicSearch(leaders, QUERY, SearchCursor.decode(pages.getLast().encode()),
                    notes::add);
            do
                listed.addAll(call.next(ROWS, true));
            while (call.isWaiting());
            pages.add(call.cursor());
            assertThat(world.nowMs()).isLessThan(MAX_SEARCH_MS);
        }

        assertThat(places(listed)).isNotEmpty().containsExactlyInAnyOrderElementsOf(records.matches);
        assertThat(pages.getLast().isComplete()).isTrue();
        assertThat(notes).isEmpty();
        assertThat(listed).map(ConsumerRecord::timestamp).isSortedAccordingTo(Comparator.reverseOrder());
        assertThat(places(export(leaders, pages.get(pages.size() / 2))))
                .containsExactlyInAnyOrderElementsOf(records.matches);
        world.faults.assertNothingBroken();
        faults += leaders.faults();
    }

    private static ClusterSeed clusterOf(long seed) {
        ClusterSeed usual = ClusterSeed.of(seed, 3);
        return new ClusterSeed(seed, 3, PARTITIONS, 3, 2, true, usual.shards(), 500, usual.ioDelayMs(),
                usual.lagMs(),
                usual.latency(), usual.lostOneIn(), usual.doubledOneIn(), OptionalInt.empty(), 0);
    }

    private static List<ConsumerRecord<byte[], byte[]>> export(SearchLeaders leaders, SearchCursor page)
            throws CommandException {
        List<ConsumerRecord<byte[], byte[]>> exported = new ArrayList<>();
        TopicSearch search = new TopicSearch(leaders, QUERY, page.wholeRange(), _ -> {});
        while (search.cursor().left() > 0) {
            exported.addAll(search.next(ROWS, false));
            assertThat(leaders.monotonicMs()).isLessThan(MAX_SEARCH_MS);
        }
        return exported;
    }

    private static List<String> places(List<ConsumerRecord<byte[], byte[]>> records) {
        return records.stream().map(each -> each.partition() + "@" + each.offset()).toList();
    }
}
