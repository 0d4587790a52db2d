package io.tidemark.controller.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.controller.call.ReplicaCapacityField;
import io.tidemark.controller.decision.partition.AlterPartitionReassignments;
import io.tidemark.controller.decision.topic.CreatePartitions;
import io.tidemark.controller.decision.topic.CreateTopics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsAssignment;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests that add replicas, on brokers with limited capacities. */
class ReplicaRoomTest {
    private final Map<Integer, Integer> capacities = new HashMap<>();
    private ClusterImage image = ClusterImages.ofBrokers(3);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTopicThatOverfillsABrokerIsRefusedWithTheRemedy(boolean validateOnly) {
        image = ClusterImages.withTopic(image, "old", 1);
        capacities.put(1, 10);
        CreatableTopicResult result = create(validateOnly, topic("new", 10, 3)).getFirst();
        assertThat(result.errorCode()).isEqualTo(Errors.POLICY_VIOLATION.code());
        assertThat(result.errorMessage()).contains(
                "Broker 1 has 1 replicas and memory for 9 more, but would get 10",
                "memory.budget.partitions.bytes");
        assertThat(errors(topic("new", 9, 3))).containsExactly(Errors.NONE);
    }

    @Test
    void theTopicsOfOneRequestShareTheRoom() {
        capacities.put(0, 10);
        assertThat(errors(topic("a", 6, 3), topic("b", 6, 3), topic("c", 4, 3))).containsExactly(Errors.NONE,
                Errors.POLICY_VIOLATION, Errors.NONE);
    }

    @Test
    void aDeletionMakesRoom() {
        capacities.put(0, 5);
        assertThat(errors(topic("a", 5, 3))).containsExactly(Errors.NONE);
        assertThat(errors(topic("b", 1, 3))).containsExactly(Errors.POLICY_VIOLATION);
        image = image.replay(Events.topicDeleted(ClusterImages.topic(image, "a").id()));
        assertThat(counts()).containsOnly(0);
        assertThat(errors(topic("b", 5, 3))).containsExactly(Errors.NONE);
    }

    @Test
    void partitionsGoToTheBrokersThatHaveRoom() {
        capacities.put(0, 4);
        assertThat(errors(topic("a", 30, 2))).containsExactly(Errors.NONE);
        assertThat(counts()).containsExactly(4, 28, 28);
    }

    @Test
    void aFullRackIsNotReplacedByASecondReplicaInAnother() {
        image = ClusterImage.EMPTY;
        for (int id = 0; id < 3; id++)
            image = image
                    .replay(Events.record()
                            .setBrokerRegistered(
                                    Events.registration(id, 10 + id).setRack(id == 0 ? "a" : "b"))
                            .build())
                    .replay(Events.unfenced(id, 10 + id));
        capacities.put(0, 4);
        assertThat(errors(topic("a", 5, 2))).containsExactly(Errors.POLICY_VIOLATION);
    }

    @Test
    void aFullBrokerIsNotReplacedByAFencedOne() {
        image = ClusterImages.fenced(image, 2);
        capacities.put(0, 4);
        assertThat(errors(topic("a", 5, 2))).containsExactly(Errors.POLICY_VIOLATION);
    }

    @Test
    void aManualAssignmentIsNotMoved() {
        capacities.put(0, 0);
        CreatableTopic topic = topic("a", -1, -1);
        topic.assignments().add(new CreatableReplicaAssignment().setBrokerIds(List.of(0)));
        assertThat(errors(topic)).containsExactly(Errors.POLICY_VIOLATION);
    }

    @Test
    void internalTopicsAreNeverRefused() {
        capacities.put(0, 0);
        assertThat(errors(topic(Topic.GROUP_METADATA_TOPIC_NAME, 50, 2))).containsExactly(Errors.NONE);
        image = ClusterImages.withTopic(image, Topic.TRANSACTION_STATE_TOPIC_NAME, 1);
        assertThat(reassign(List.of(0), Topic.TRANSACTION_STATE_TOPIC_NAME)).containsExactly(Errors.NONE);
    }

    @Test
    void addedPartitionsAreLimited() {
        image = ClusterImages.withTopic(ClusterImages.withTopic(image, "a", 0, 1, 2), "b", 0, 1, 2);
        capacities.put(0, 6);
        CreatePartitionsRequestData request = new CreatePartitionsRequestData();
        request.topics().add(new CreatePartitionsTopic().setName("a").setCount(5).setAssignments(null));
        request.topics().add(new CreatePartitionsTopic().setName("b").setCount(2)
                .setAssignments(List.of(new CreatePartitionsAssignment().setBrokerIds(List.of(0, 1, 2)))));
        assertThat(decide(new CreatePartitions(), request).results())
                .extracting(each -> Errors.forCode(each.errorCode()))
                .containsExactly(Errors.NONE, Errors.POLICY_VIOLATION);
    }

    @Test
    void aReassignmentNeedsRoomOnlyForTheReplicasThatItAdds() {
        image = ClusterImages.withTopic(ClusterImages.withTopic(image, "a", 0), "b", 0);
        capacities.putAll(Map.of(0, 0, 1, 1));
        assertThat(reassign(List.of(0, 1), "a", "b")).containsExactly(Errors.NONE, Errors.POLICY_VIOLATION);
        assertThat(counts()).containsExactly(2, 1, 0);
        assertThat(reassign(null, "a")).as("a cancellation").containsExactly(Errors.NONE);
        assertThat(counts()).containsExactly(2, 0, 0);
    }

    @Test
    void aCordonedBrokerGetsNoNewPartitions() {
        cordon(2);
        assertThat(errors(topic("a", 6, 1), topic("b", 1, 3))).containsExactly(Errors.NONE,
                Errors.INVALID_REPLICATION_FACTOR);
        CreatePartitionsRequestData request = new CreatePartitionsRequestData();
        request.topics().add(new CreatePartitionsTopic().setName("a").setCount(10).setAssignments(null));
        decide(new CreatePartitions(), request);
        assertThat(counts()).containsExactly(5, 5, 0);
    }

    @Test
    void assignmentsMayKeepACordonedBrokerButNotAddIt() {
        image = ClusterImages.withTopic(ClusterImages.withTopic(image, "a", 2), "b", 0);
        capacities.put(2, ReplicaCapacityField.CORDONED);
        assertThat(reassign(List.of(1, 2), "a", "b")).containsExactly(Errors.NONE,
                Errors.INVALID_REPLICA_ASSIGNMENT);
        CreatableTopic manual = topic("c", -1, -1);
        manual.assignments()
                .add(new CreateTopicsRequestData.CreatableReplicaAssignment().setBrokerIds(List.of(2)));
        assertThat(errors(manual)).containsExactly(Errors.INVALID_REPLICA_ASSIGNMENT);
    }

    @Test
    void aCordonDoesNotLowerTheReplicationFactorOfAnInternalTopic() {
        cordon(2);
        assertThat(create(false, topic(Topic.GROUP_METADATA_TOPIC_NAME, -1, -1)).getFirst().errorMessage())
                .contains("replication factor of 3", "brokers uncordon 2");
    }

    @Test
    void theAutomaticBalanceCordonsWhatItDrainsUntilThatIsUnregistered() {
        configure("", "replica.rebalance.drained.brokers", "1,2");
        assertThat(cordoned()).as("the balance is off").isEmpty();
        configure("", "auto.replica.rebalance.enable", "true");
        assertThat(cordoned()).containsOnly(1, 2);
        cordon(2);
        image = ClusterImages.replayed(image, CordonedBrokers.clear(image, 2));
        assertThat(cordoned()).containsOnly(1);
    }

    private Set<Integer> cordoned() {
        return CordonedBrokers.of(image, ClusterImages.context()).ids();
    }

    private void cordon(int broker) {
        configure(Integer.toString(broker), "cordoned.log.dirs", "*");
    }

    private void configure(String broker, String key, String value) {
        ConfigResource resource = broker.isEmpty() ? ConfigResource.CLUSTER_DEFAULT
                : ConfigResource.broker(Integer.parseInt(broker));
        image = image.replay(Events.config(resource.type(), resource.name(), Map.of(key, value)));
    }

    private List<Integer> counts() {
        return IntStream.range(0, 3).mapToObj(image.topics()::replicaCount).toList();
    }

    private static CreatableTopic topic(String name, int partitions, int replicas) {
        return new CreatableTopic().setName(name).setNumPartitions(partitions)
                .setReplicationFactor((short) replicas);
    }

    private List<Errors> errors(CreatableTopic... topics) {
        return create(false, topics).stream().map(each -> Errors.forCode(each.errorCode())).toList();
    }

    private List<CreatableTopicResult> create(boolean validateOnly, CreatableTopic... topics) {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setValidateOnly(validateOnly);
        request.topics().addAll(List.of(topics));
        return List.copyOf(decide(new CreateTopics(), request).topics());
    }

    private List<Errors> reassign(@Nullable List<Integer> replicas, String... topics) {
        AlterPartitionReassignmentsRequestData request = new AlterPartitionReassignmentsRequestData();
        for (String each : topics)
            request.topics().add(new ReassignableTopic().setName(each)
                    .setPartitions(List.of(new ReassignablePartition().setReplicas(replicas))));
        return decide(new AlterPartitionReassignments(), request).responses().stream()
                .map(each -> Errors.forCode(each.partitions().getFirst().errorCode())).toList();
    }

    private <Q extends ApiMessage, R extends ApiMessage> R decide(Decision<Q, R> decision, Q request) {
        ControllerResult<R> result = decision.decide(image, request,
                ClusterImages.context(image.endOffset(), Set.of())
                        .with(new BrokerReports(ReportedLogEnds.NONE,
                                id -> capacities.getOrDefault(id, ReplicaCapacities.UNLIMITED), Set.of())));
        image = ClusterImages.replayed(image, result.records());
        return result.response();
    }
}
