package io.tidemark.testing.model.controller;

import static io.tidemark.testing.model.controller.MetadataSnapshot.PARTITION;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.call.LogEndReport;
import io.tidemark.controller.decision.BrokerReports;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.Decision;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.ReportedLogEnds.Election;
import io.tidemark.controller.decision.StepSize;
import io.tidemark.controller.decision.Sweep;
import io.tidemark.controller.decision.config.IncrementalAlterConfigs;
import io.tidemark.controller.decision.partition.AlterPartition;
import io.tidemark.controller.decision.partition.AlterPartitionReassignments;
import io.tidemark.controller.decision.partition.ControlledShutdownSweep;
import io.tidemark.controller.decision.partition.ElectLeaders;
import io.tidemark.controller.decision.partition.FenceBrokerSweep;
import io.tidemark.controller.decision.partition.RegisterBrokerSweep;
import io.tidemark.controller.decision.partition.UncleanElectionSweep;
import io.tidemark.controller.decision.partition.UnfenceSweep;
import io.tidemark.controller.lifecycle.LogEndReports;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.testing.model.controller.ControllerEvent.BrokerRegisters;
import io.tidemark.testing.model.controller.ControllerEvent.FlushMessagesChange;
import io.tidemark.testing.model.controller.ControllerEvent.LogEndArrives;
import io.tidemark.testing.model.controller.ControllerEvent.MinInsyncChanges;
import io.tidemark.testing.model.controller.ControllerEvent.PreferredElection;
import io.tidemark.testing.model.controller.ControllerEvent.ProposalArrives;
import io.tidemark.testing.model.controller.ControllerEvent.ReplicasChange;
import io.tidemark.testing.model.controller.ControllerEvent.SessionBegins;
import io.tidemark.testing.model.controller.ControllerEvent.SessionExpires;
import io.tidemark.testing.model.controller.ControllerEvent.ShutdownBegins;
import io.tidemark.testing.model.controller.ControllerEvent.WaitForLogsEnds;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** Passes one event to the product's decision or sweep for it. */
final class ProductDecision {
    private static final NodeConfig CONFIG = NodeConfigs.of();

    private final MetadataSnapshot metadata;
    private final SimulatedScheduler scheduler = new SimulatedScheduler(0);
    private final LogEndReports logEnds;
    private List<MetadataRecord> records = List.of();
    private @Nullable AlterPartitionResponseData response;

    ProductDecision(MetadataSnapshot metadata, Map<Integer, LogEndReport> reports) {
        this.metadata = metadata;
        logEnds = new LogEndReports(scheduler.shard("controller"), scheduler.clock(), metadata::image,
                () -> {});
        // A broker counts as outdated only from its report on, so the search also elects it without a comparison.
        for (BrokerImage each : metadata.image().brokers().all())
            logEnds.onHeartbeat(each, reports.getOrDefault(each.id(), LogEndReport.getDefaultInstance()));
    }

    List<MetadataRecord> records() {
        return records;
    }

    @Nullable
    AlterPartitionResponseData response() {
        return response;
    }

    void take(ControllerEvent event) {
        switch (event) {
            case BrokerRegisters(int id, long previousEpoch, var synced) ->
                sweep(new RegisterBrokerSweep(metadata.image(),
                        Events.registration(id, 1).build(), previousEpoch == epochOf(id), synced));
            case SessionExpires(int id) -> sweep(new FenceBrokerSweep(id, epochOf(id)));
            case SessionBegins(int id) -> sweep(new UnfenceSweep(id, epochOf(id)));
            case ShutdownBegins(int id) -> sweep(new ControlledShutdownSweep(id, epochOf(id)));
            case LogEndArrives _ -> sweep(UncleanElectionSweep.ofAllTopics());
            case WaitForLogsEnds _ -> {
                logEnds.await(new Election(PARTITION.topicId(), 0, metadata.partition().leaderEpoch()),
                        LogEndReports.MAX_WAIT_MS);
                scheduler.clock().advanceMs(LogEndReports.MAX_WAIT_MS);
                sweep(UncleanElectionSweep.ofAllTopics());
            }
            case ProposalArrives(var request) -> response = decide(new AlterPartition(), request);
            case MinInsyncChanges(int value) -> configure(MetadataSnapshot.MIN_INSYNC, value);
            case FlushMessagesChange(long value) -> configure(MetadataSnapshot.FLUSH_MESSAGES, value);
            case ReplicasChange(var replicas) ->
                decide(new AlterPartitionReassignments(), reassignment(replicas));
            case PreferredElection _ ->
                decide(new ElectLeaders(), new ElectLeadersRequestData().setTopicPartitions(null));
        }
    }

    private long epochOf(int broker) {
        return metadata.broker(broker).epoch();
    }

    private void sweep(Sweep sweep) {
        records = sweep.step(metadata.image(), context());
        if (!sweep.isDone())
            throw new IllegalStateException("More than one step for one partition: " + sweep);
    }

    private <Q extends ApiMessage, R extends ApiMessage> R decide(Decision<Q, R> decision, Q request) {
        ControllerResult<R> result = decision.decide(metadata.image(), request, context());
        records = result.records();
        return result.response();
    }

    private DecisionContext context() {
        return new DecisionContext(0, new SeededRandomness(0), CONFIG, Set.of(), StepSize.DEFAULT)
                .with(BrokerReports.of(logEnds));
    }

    private void configure(String key, long value) {
        AlterConfigsResource topic = new AlterConfigsResource()
                .setResourceType(ConfigResource.Type.TOPIC.id())
                .setResourceName(PARTITION.topic());
        topic.configs().add(new AlterableConfig().setName(key).setValue("" + value));
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources().add(topic);
        decide(new IncrementalAlterConfigs(), request);
    }

    private static AlterPartitionReassignmentsRequestData reassignment(@Nullable List<Integer> replicas) {
        return new AlterPartitionReassignmentsRequestData().setTopics(List.of(new ReassignableTopic()
                .setName(PARTITION.topic())
                .setPartitions(List.of(new ReassignablePartition().setReplicas(replicas)))));
    }
}
