package io.tidemark.controller.decision.partition;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionChangeBuilder;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.PartitionChanged;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.Decision;
import io.tidemark.controller.decision.DecisionContext;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionRequestData.BrokerState;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.message.AlterPartitionResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Handles AlterPartition, by which a broker proposes ISRs for partitions that it leads (key 56, versions 2 and 3). Each
 * partition is checked on its own; the response has its new state or an error:
 *
 * <table>
 * <caption>Errors, in the order of the checks</caption>
 * <tr><td>STALE_BROKER_EPOCH</td><td>for all: the sender is not registered with that epoch</td></tr>
 * <tr><td>UNKNOWN_TOPIC_ID</td><td>there is no such topic (any more)</td></tr>
 * <tr><td>UNKNOWN_TOPIC_OR_PARTITION</td><td>the topic has no such partition</td></tr>
 * <tr><td>NOT_CONTROLLER</td><td>the leader has a newer epoch than this controller</td></tr>
 * <tr><td>FENCED_LEADER_EPOCH</td><td>the leader epoch is old</td></tr>
 * <tr><td>INVALID_REQUEST</td><td>the sender is not the leader, or the ISR is invalid: empty, beyond the replicas, with
 * a replica twice, or without its leader; or the partition is in the request twice</td></tr>
 * <tr><td>INVALID_UPDATE_VERSION</td><td>the partition epoch is old: the leader needs a newer image. Also after a
 * change that was made and leaves eligible leader replicas: the leader must not use that ISR before it has the
 * {@code min.insync.replicas} of the same image</td></tr>
 * <tr><td>INELIGIBLE_REPLICA</td><td>a member is not registered with that epoch, fenced, leaving, shutting
 * down, or holds the partition in a log directory that it lost</td></tr>
 * <tr><td>NEW_LEADER_ELECTED</td><td>the change was made, and another replica leads now: a
 * reassignment ended, or the sender is shutting down and another replica has caught up</td></tr>
 * <tr><td>THROTTLING_QUOTA_EXCEEDED</td><td>beyond {@link #MAX_PARTITIONS}</td></tr>
 * </table>
 * A proposal of the current ISR raises the partition epoch, so that an earlier proposal whose response was lost is
 * refused if it arrives later. A leader that is shutting down may propose ISRs, and be a member itself: so it can hand
 * over records that it alone had.
 */
public final class AlterPartition
        implements
            Decision<AlterPartitionRequestData, AlterPartitionResponseData> {
    /** The most partitions that are handled in one request. */
    static final int MAX_PARTITIONS = 10_000;

    /** The broker epoch of an ISR member if the leader has none. */
    private static final long ANY_EPOCH = -1;

    @Override
    public ControllerResult<AlterPartitionResponseData> decide(ClusterImage image,
            AlterPartitionRequestData request, DecisionContext context) {
        BrokerImage sender = image.brokers().broker(request.brokerId());
        if (sender == null || sender.epoch() != request.brokerEpoch())
            return ControllerResult.withoutRecords(
                    new AlterPartitionResponseData().setErrorCode(Errors.STALE_BROKER_EPOCH.code()));
        AlterPartitionResponseData response = new AlterPartitionResponseData();
        IsrProposals proposals = new IsrProposals(image, context, request.brokerId());
        for (AlterPartitionRequestData.TopicData topic : request.topics()) {
            AlterPartitionResponseData.TopicData answers = new AlterPartitionResponseData.TopicData()
                    .setTopicId(topic.topicId());
            for (AlterPartitionRequestData.PartitionData partition : topic.partitions())
                answers.partitions().add(proposals.decide(topic.topicId(), partition));
            response.topics().add(answers);
        }
        return new ControllerResult<>(proposals.records, response);
    }

    /** Decides on the proposals of one request in their order. Not thread-safe. */
    private static final class IsrProposals {
        private final ClusterImage image;
        private final PartitionDecisions partitions;
        private final int sender;
        private final NamedPartitions named = new NamedPartitions();
        private final List<MetadataRecord> records = new ArrayList<>();

        IsrProposals(ClusterImage image, DecisionContext context, int sender) {
            this.image = image;
            this.sender = sender;
            partitions = new PartitionDecisions(image, context);
        }

        PartitionData decide(Uuid topicId, AlterPartitionRequestData.PartitionData proposal) {
            TopicImage topic = image.topics().topic(topicId);
            if (topic == null)
                return refused(proposal, Errors.UNKNOWN_TOPIC_ID);
            PartitionImage was = image.topics().partition(topicId, proposal.partitionIndex());
            if (was == null)
                return refused(proposal, Errors.UNKNOWN_TOPIC_OR_PARTITION);
            if (named.count() >= MAX_PARTITIONS)
                return refused(proposal, Errors.THROTTLING_QUOTA_EXCEEDED);
            if (!named.add(topicId, proposal.partitionIndex()))
                return refused(proposal, Errors.INVALID_REQUEST);
            Errors error = validateSender(was, proposal);
            if (error == Errors.NONE)
                error = validateIsr(was, proposal);
            return error == Errors.NONE ? decide(topic, was, proposal) : refused(proposal, error);
        }

        private static PartitionData refused(AlterPartitionRequestData.PartitionData proposal, Errors error) {
            return new PartitionData().setPartitionIndex(proposal.partitionIndex())
                    .setErrorCode(error.code());
        }

        private Errors validateSender(PartitionImage was,
                AlterPartitionRequestData.PartitionData proposal) {
            if (proposal.leaderEpoch() > was.leaderEpoch()
                    || proposal.partitionEpoch() > was.partitionEpoch())
                return Errors.NOT_CONTROLLER;
            if (proposal.leaderEpoch() < was.leaderEpoch())
                return Errors.FENCED_LEADER_EPOCH;
            if (sender != was.leader())
                return Errors.INVALID_REQUEST;
            return proposal.partitionEpoch() < was.partitionEpoch() ? Errors.INVALID_UPDATE_VERSION
                    : Errors.NONE;
        }

        private Errors validateIsr(PartitionImage was, AlterPartitionRequestData.PartitionData proposal) {
            BrokerIds isr = isr(was, proposal);
            if (isr == null || !isr.contains(was.leader()) || proposal.leaderRecoveryState() != 0)
                return Errors.INVALID_REQUEST;
            for (BrokerState each : proposal.newIsrWithEpochs()) {
                if (!isKnown(each))
                    return Errors.INELIGIBLE_REPLICA;
            }
            for (int i = 0; i < isr.size(); i++) {
                if (!isEligible(was, isr.get(i)))
                    return Errors.INELIGIBLE_REPLICA;
            }
            return Errors.NONE;
        }

        private boolean isKnown(BrokerState member) {
            BrokerImage broker = image.brokers().broker(member.brokerId());
            return broker != null
                    && (member.brokerEpoch() == ANY_EPOCH || member.brokerEpoch() == broker.epoch());
        }

        private boolean isEligible(PartitionImage was, int member) {
            return member == sender ? partitions.eligibility().mayBeInSync(was, member)
                    : partitions.eligibility().mayLead(was, member);
        }

        /**
         * Returns the proposed ISR, from either of the two fields that may contain it; null if it is not a valid ISR
         * of the partition.
         */
        private static @Nullable BrokerIds isr(PartitionImage was,
                AlterPartitionRequestData.PartitionData proposal) {
            List<BrokerState> states = proposal.newIsrWithEpochs();
            List<Integer> ids = states.isEmpty() ? proposal.newIsr()
                    : states.stream().map(BrokerState::brokerId).toList();
            boolean fits = ids.size() <= was.replicas().size()
                    && ids.stream().allMatch(was.replicas()::contains)
                    && ids.stream().distinct().count() == ids.size();
            return fits && !ids.isEmpty() ? BrokerIds.copyOf(ids) : null;
        }

        private PartitionData decide(TopicImage topic, PartitionImage was,
                AlterPartitionRequestData.PartitionData proposal) {
            BrokerIds isr = isr(was, proposal);
            RequestedChange requested = isr == null ? RequestedChange.none(was)
                    : RequestedChange.none(was).withIsr(isr);
            PartitionDecisions.Change change = partitions.decide(topic, proposal.partitionIndex(), was,
                    requested);
            MetadataRecord record = change.record().orElseGet(() -> newPartitionEpoch(topic, was, proposal));
            records.add(record);
            if (change.state().leader() != sender)
                return refused(proposal, Errors.NEW_LEADER_ELECTED);
            // Only the image has the min.insync.replicas by which they are eligible. By an older one the leader might
            // commit.
            if (!change.state().elr().isEmpty())
                return refused(proposal, Errors.INVALID_UPDATE_VERSION);
            PartitionChanged event = record.getPartitionChanged();
            return new PartitionData()
                    .setPartitionIndex(proposal.partitionIndex())
                    .setLeaderId(sender)
                    .setIsr(change.state().isr().toList())
                    .setLeaderEpoch(event.hasLeaderEpoch() ? event.getLeaderEpoch() : was.leaderEpoch())
                    .setPartitionEpoch(event.getPartitionEpoch());
        }

        /**
         * After a proposal without a response a leader proposes its current ISR: once that is committed, the earlier
         * proposal is refused if it arrives later.
         */
        private static MetadataRecord newPartitionEpoch(TopicImage topic, PartitionImage was,
                AlterPartitionRequestData.PartitionData proposal) {
            return new PartitionChangeBuilder(topic.id(), proposal.partitionIndex(), was).newPartitionEpoch()
                    .toRecord()
                    .orElseThrow();
        }
    }
}
