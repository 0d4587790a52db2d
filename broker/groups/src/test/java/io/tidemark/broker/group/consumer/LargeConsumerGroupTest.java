package io.tidemark.broker.group.consumer;

import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.assigned;
import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.joining;
import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.staying;
import static io.tidemark.broker.group.member.TestTopics.id;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.junit.jupiter.api.Test;

/** A group of many members, which follow the protocol (KIP-848). */
class LargeConsumerGroupTest {
    private static final int MEMBERS = 1_000;
    private static final int PARTITIONS = 10_000;
    private static final int ASSIGNMENT_INTERVAL_MS = 1_000;

    private final ConsumerGroupsFixture fixture = new ConsumerGroupsFixture(
            "group.consumer.assignment.interval.ms=" + ASSIGNMENT_INTERVAL_MS);
    private final List<Reader> readers = new ArrayList<>();
    /** Each partition that a member has stopped to read, as often as that has happened. */
    private final List<Integer> stopped = new ArrayList<>();

    /** A member that follows the protocol. */
    private final class Reader {
        private final String memberId;
        private int epoch;
        private Set<Integer> reading = Set.of();

        private Reader(String memberId) {
            this.memberId = memberId;
            take(fixture.send(joining(memberId, "a")));
        }

        /** Sends heartbeats until there is nothing new to say. */
        private void heartbeat() {
            ConsumerGroupHeartbeatRequestData request = staying(memberId, epoch, (int[]) null);
            while (take(fixture.send(request)))
                request = staying(memberId, epoch, reading.stream().mapToInt(Integer::intValue).toArray());
        }

        /** Changes over to what the response gives; returns whether that is something else than before. */
        private boolean take(ConsumerGroupHeartbeatResponseData response) {
            assertThat(response.errorCode()).isZero();
            epoch = response.memberEpoch();
            Map<Uuid, List<Integer>> given = assigned(response);
            if (given == null)
                return false;
            Set<Integer> before = reading;
            reading = new TreeSet<>(given.getOrDefault(id("a"), List.of()));
            before.stream().filter(each -> !reading.contains(each)).forEach(stopped::add);
            return !before.equals(reading);
        }
    }

    private Reader join(String memberId) {
        Reader reader = new Reader(memberId);
        readers.add(reader);
        return reader;
    }

    private void everybodySendsHeartbeats() {
        readers.forEach(Reader::heartbeat);
    }

    @Test
    void oneMoreMemberMovesNoMorePartitionsThanItMustAndNobodyElseStopsReading() {
        fixture.topic("a", PARTITIONS);
        for (int i = 0; i < MEMBERS; i++)
            join("m" + i);
        fixture.machine.passMs(ASSIGNMENT_INTERVAL_MS);
        everybodySendsHeartbeats();
        everybodySendsHeartbeats();
        assertThat(readers).allMatch(each -> each.reading.size() == PARTITIONS / MEMBERS);

        stopped.clear();
        fixture.machine.passMs(ASSIGNMENT_INTERVAL_MS);
        Reader another = join("new");
        everybodySendsHeartbeats();
        everybodySendsHeartbeats();
        assertThat(another.reading).hasSize(PARTITIONS / (MEMBERS + 1));
        assertThat(stopped).containsExactlyInAnyOrderElementsOf(another.reading);
        assertThat(readers.stream().mapToInt(each -> each.reading.size()).sum()).isEqualTo(PARTITIONS);
        assertThat(readers).extracting(each -> each.epoch).containsOnly(another.epoch);
    }
}
