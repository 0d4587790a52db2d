package io.tidemark.controller.model;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.ReplicaDirectories;
import io.tidemark.common.metadata.record.BrokerRegistered;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.PartitionChanged;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.controller.model.CommandOutcomes.CommandResult;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** Each invariant accepts valid entries and detects the violation that it is for. */
final class InvariantsTest {
    private static final Uuid TOPIC = new Uuid(0, 7);
    private static final int UNCHANGED = -2;
    private static final int ELIGIBLE = 3;

    private final EffectCounts counts = new EffectCounts();
    private final CommandOutcomes outcomes = new CommandOutcomes(counts);
    private long offset;
    private long sequence;

    private ClusterHistory history(Invariant... invariants) {
        offset = 0;
        sequence = 0;
        ClusterHistory history = new ClusterHistory(List.of(invariants), counts);
        commit(history, Events.barrier(1),
                registered(1), registered(2), registered(3), Events.topic(TOPIC, "t"),
                Events.created(Events.partition(TOPIC, 0, 1, 2, 3).clearIsr().addAllIsr(List.of(1, 2))
                        .addEligibleLeaderReplicas(ELIGIBLE)));
        return history;
    }

    private void commit(ClusterHistory history, MetadataRecord... records) {
        MetadataBatch.Builder batch = MetadataBatch.newBuilder().setEpoch(1).setSequence(sequence++);
        for (MetadataRecord each : records)
            batch.addRecords(each);
        history.committed(++offset, batch.build());
    }

    private static MetadataRecord registered(int id) {
        return registered(id, id);
    }

    private static MetadataRecord registered(int id, int epoch) {
        return Events.record()
                .setBrokerRegistered(BrokerRegistered.newBuilder()
                        .setBrokerId(id)
                        .setBrokerEpoch(epoch)
                        .setIncarnationId(UuidValues.of(new Uuid(0, epoch))))
                .build();
    }

    /** Returns a change of the partition, to the next partition epoch. */
    private static MetadataRecord change(int partitionEpoch, int leader, int leaderEpoch,
            Integer... isr) {
        PartitionChanged.Builder change = PartitionChanged.newBuilder()
                .setTopicId(UuidValues.of(TOPIC))
                .setPartitionEpoch(partitionEpoch)
                .addAllIsr(List.of(isr));
        if (leader != UNCHANGED)
            change.setLeader(leader).setLeaderEpoch(leaderEpoch);
        if (List.of(isr).contains(ELIGIBLE))
            change.addEmptied(PartitionChanged.ELIGIBLE_LEADER_REPLICAS_FIELD_NUMBER);
        return Events.record().setPartitionChanged(change).build();
    }

    private static MetadataRecord lastKnown(MetadataRecord change, int leader) {
        MetadataRecord.Builder changed = change.toBuilder();
        changed.getPartitionChangedBuilder().setLastKnownLeader(leader);
        return changed.build();
    }

    @Test
    void aFencedLeaderOrIsrMemberIsNoticedAndOneThatWasMovedAwayIsNot() {
        ClusterHistory good = history(new FencedBrokersLeadNothing());
        commit(good, change(1, 2, 1, 2));
        commit(good, Events.fenced(1, 1));
        ClusterHistory bad = history(new FencedBrokersLeadNothing());
        commit(bad, change(1, 2, 1, 1, 2));
        assertThatThrownBy(() -> commit(bad, Events.fenced(1, 1))).isInstanceOf(AssertionError.class)
                .hasMessageContaining("FencedBrokersLeadNothing, at offset 3");
    }

    /** A change with the log directory of each replica. */
    private static MetadataRecord damaged(MetadataRecord change, Integer... brokers) {
        MetadataRecord.Builder changed = change.toBuilder();
        for (int id = 1; id <= 3; id++)
            changed.getPartitionChangedBuilder().addDirectories(0)
                    .addDirectories(List.of(brokers).contains(id)
                            ? ReplicaDirectories.DAMAGED.getLeastSignificantBits()
                            : 0);
        return changed.build();
    }

    @Test
    void aDamagedLeaderIsNoticedUnlessAllAreDamaged() {
        ClusterHistory good = history(new FittestReplicasLead());
        commit(good, damaged(change(1, 2, 1, 1, 2), 1));
        commit(good, damaged(change(2, UNCHANGED, 1, 1, 2), 1, 2));
        assertThatThrownBy(() -> commit(good, damaged(change(3, UNCHANGED, 1, 1, 2), 2)))
                .isInstanceOf(AssertionError.class).hasMessageContaining("broker 1 could");
    }

    @Test
    void aLeaderThatMayLackRecordsIsNoticedUnlessTheTopicAllowsIt() {
        Invariant invariant = new LeadersHaveCommittedRecords(Set.of(), new ProposedIsrs(), _ -> false);
        ClusterHistory history = history(invariant);
        commit(history, change(1, 3, 1, 3));
        commit(history, change(2, -1, 2, 3));
        assertThatThrownBy(() -> commit(history, change(3, 2, 3, 2))).isInstanceOf(AssertionError.class);
        ProposedIsrs proposedIsrs = new ProposedIsrs();
        proposedIsrs.propose(TOPIC, 0, 1, 3, Map.of(2, 2L, 3, 3L));
        ClusterHistory unclean = history(
                new LeadersHaveCommittedRecords(Set.of(), new ProposedIsrs(), id -> id == ELIGIBLE));
        commit(unclean, change(1, 3, 1, 3));
        commit(unclean, lastKnown(change(2, -1, 2, 3), 2));
        commit(unclean, change(3, 2, 3, 2));
        ClusterHistory vouched = history(new LeadersHaveCommittedRecords(Set.of(), proposedIsrs, _ -> false));
        commit(vouched, change(1, 3, 1, 3));
        commit(vouched, change(2, 2, 2, 2));
        ClusterHistory allowed = history(
                new LeadersHaveCommittedRecords(Set.of(), new ProposedIsrs(), _ -> false));
        commit(allowed, config("unclean.leader.election.enable", "true"));
        commit(allowed, change(1, 3, 1, 3));
        commit(allowed, change(2, 2, 2, 2));
        ClusterHistory asked = history(
                new LeadersHaveCommittedRecords(Set.of("t"), new ProposedIsrs(), _ -> false));
        commit(asked, change(1, 3, 1, 3));
        commit(asked, change(2, 2, 2, 2));
    }

    private static MetadataRecord config(String key, String value) {
        return Events.config(ConfigResourceType.TOPIC, "t", Map.of(key, value));
    }

    @Test
    void anEligibleBrokerAfterAnUncleanStopIsNoticed() {
        Map<Uuid, Long> stopped = new HashMap<>();
        stopped.put(new Uuid(0, 13), (long) ELIGIBLE);
        stopped.put(new Uuid(0, 14), -1L);
        ClusterHistory history = history(new UncleanBrokersAreNotEligible(stopped));
        commit(history, registered(ELIGIBLE, 13));
        assertThatThrownBy(() -> commit(history, registered(ELIGIBLE, 14)))
                .isInstanceOf(AssertionError.class);
    }

    @Test
    void anIsrMemberThatTheLeaderDidNotProposeIsNoticed() {
        ProposedIsrs proposedIsrs = new ProposedIsrs();
        ClusterHistory vouched = history(new IsrMembersWereProposed(proposedIsrs));
        proposedIsrs.propose(TOPIC, 0, 0, 1, Map.of(1, 1L, 2, 2L, 3, 3L));
        commit(vouched, change(1, UNCHANGED, 0, 1, 2, 3));
        commit(vouched, change(2, -1, 1, 1, 2));
        commit(vouched, change(3, 3, 2, 3));
        ClusterHistory reregistered = history(new IsrMembersWereProposed(proposedIsrs));
        commit(reregistered, registered(3, 4));
        assertThatThrownBy(() -> commit(reregistered, change(1, UNCHANGED, 0, 1, 2, 3)))
                .isInstanceOf(AssertionError.class);
        ClusterHistory without = history(new IsrMembersWereProposed(new ProposedIsrs()));
        assertThatThrownBy(() -> commit(without, change(1, UNCHANGED, 0, 1, 2, 3)))
                .isInstanceOf(AssertionError.class);
    }

    @Test
    void aReusedTopicIdIsNoticed() {
        ClusterHistory history = history(new TopicIdsAreNeverReused());
        commit(history,
                Events.topicDeleted(TOPIC));
        assertThatThrownBy(() -> commit(history, Events.topic(TOPIC, "u")))
                .isInstanceOf(AssertionError.class);
    }

    /** An image refuses most violations itself, so these tests use steps that no image would produce. */
    @Test
    void violationsThatAnImageWouldRefuseAreNoticed() {
        ClusterHistory history = history();
        ClusterImage before = history.newest();
        commit(history, change(1, 2, 1, 1, 2));
        ReplayedEntry there = ReplayedEntry.of(List.of(), ClusterDelta.between(before, history.newest()));
        ReplayedEntry back = ReplayedEntry.of(List.of(), ClusterDelta.between(history.newest(), before));
        assertThatCode(() -> new EpochsNeverGoBack().check(there)).doesNotThrowAnyException();
        assertThatThrownBy(() -> new EpochsNeverGoBack().check(back)).isInstanceOf(AssertionError.class);
        assertThatCode(() -> new IsrWithinReplicas().check(there)).doesNotThrowAnyException();
        OneLeaderPerLeaderEpoch leaders = new OneLeaderPerLeaderEpoch();
        leaders.check(there);
        ClusterHistory other = history();
        commit(other, change(1, 1, 1, 1));
        ReplayedEntry another = ReplayedEntry.of(List.of(), ClusterDelta.between(before, other.newest()));
        assertThatThrownBy(() -> leaders.check(another)).isInstanceOf(AssertionError.class);
    }

    @Test
    void aNumberThatIsGivenTwiceIsNoticed() {
        NumbersAreGivenOnce invariant = new NumbersAreGivenOnce();
        ReplayedEntry registered = step(registered(1));
        invariant.check(registered);
        assertThatThrownBy(() -> invariant.check(registered)).isInstanceOf(AssertionError.class);
        ReplayedEntry producerIds = step(Events.producerIdsAllocated(1000));
        invariant.check(producerIds);
        assertThatThrownBy(() -> invariant.check(producerIds)).isInstanceOf(AssertionError.class);
    }

    private static ReplayedEntry step(MetadataRecord record) {
        return ReplayedEntry.of(List.of(record),
                ClusterDelta.between(ClusterImage.EMPTY, ClusterImage.EMPTY));
    }

    @Test
    void anImageThatIsNotWhatTheLogMakesIsNoticed() {
        ClusterHistory history = history();
        ClusterImage right = history.newest();
        ClusterImage wrong = right.replay(List.of(Events.fenced(1, 1)), right.endOffset()).after();
        assertThatCode(() -> history.requireEqual("a", right)).doesNotThrowAnyException();
        assertThatCode(() -> history.requireEqual("a", ClusterImage.EMPTY)).doesNotThrowAnyException();
        assertThatThrownBy(() -> history.requireEqual("b", wrong)).isInstanceOf(AssertionError.class)
                .hasMessageContaining("brokers [1]");
        ClusterImage further = right.replay(Events.fenced(1, 1));
        assertThatThrownBy(() -> history.requireEqual("b", further)).isInstanceOf(AssertionError.class);
    }

    @Test
    void aSuccessfulCommandIsInTheLogBeforeItsResponse() {
        ClusterHistory history = history();
        outcomes.add(new CommandEffect.TopicCreated("t"), CommandResult.DONE);
        assertThatThrownBy(() -> outcomes.add(new CommandEffect.TopicCreated("t"), CommandResult.DONE))
                .isInstanceOf(AssertionError.class);
        CommandEffect later = new CommandEffect.ConfigSet("t", "k", "17");
        assertThatThrownBy(() -> outcomes.add(later, CommandResult.DONE)).isInstanceOf(AssertionError.class);
        commit(history, config("k", "18"));
        outcomes.add(new CommandEffect.ConfigSet("t", "k", "18"), CommandResult.DONE);
    }

    @Test
    void aFailedCommandIsNotInTheLogAndOneWithAnUnknownOutcomeMayBe() {
        ClusterHistory history = history();
        outcomes.add(new CommandEffect.ConfigSet("t", "k", "18"), CommandResult.FAILED);
        outcomes.add(new CommandEffect.ConfigSet("t", "k", "19"), CommandResult.UNKNOWN);
        outcomes.add(new CommandEffect.ConfigSet("t", "k", "20"), CommandResult.UNKNOWN);
        outcomes.requireAllInLog();
        commit(history, config("k", "19"));
        outcomes.requireAllInLog();
        commit(history, config("k", "18"));
        assertThatThrownBy(outcomes::requireAllInLog).isInstanceOf(AssertionError.class);
    }

    @Test
    void anEffectThatIsInTheLogTwiceIsNoticed() {
        ClusterHistory history = history();
        commit(history, config("k", "18"));
        outcomes.add(new CommandEffect.ConfigSet("t", "k", "18"), CommandResult.DONE);
        outcomes.requireAllInLog();
        commit(history, config("k", "18"));
        assertThatThrownBy(outcomes::requireAllInLog).isInstanceOf(AssertionError.class);
    }

    @Test
    void topicsThatGrowAndIdsThatAreGivenAreRecognised() {
        ClusterHistory history = history();
        commit(history,
                Events.created(Events.partition(TOPIC, 1, 1)));
        commit(history, Events.producerIdsAllocated(1000));
        commit(history, Events.producerIdsAllocated(2000));
        outcomes.add(new CommandEffect.PartitionsCreated("t", 2), CommandResult.DONE);
        outcomes.add(new CommandEffect.ProducerIdsGiven(1000, 2000), CommandResult.DONE);
        outcomes.add(new CommandEffect.PartitionsCreated("t", 1), CommandResult.FAILED);
        outcomes.requireAllInLog();
    }
}
