package io.tidemark.controller.model;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.active.ControllerLimits;
import io.tidemark.controller.call.ForwardRequest;
import io.tidemark.controller.client.KafkaCall;
import io.tidemark.controller.sim.QuorumFaults;
import io.tidemark.sim.QuietLogging;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The active controller fails while it has commands whose second execution would have another response. */
@ExtendWith(QuietLogging.class)
final class RepeatedCommandsModelTest {
    private static final int TIMEOUT_MS = 30_000;

    /** The requests, the entries and the commit each need a few milliseconds. */
    private static final int MAX_DELAY_MS = 40;

    private static final class Run {
        private final ModelWorld world = new ModelWorld(1, QuorumFaults.NONE, List.of());
        private final ModelCluster cluster = new ModelCluster(world, 2, ControllerLimits.DEFAULT);
        private final Map<Integer, Outcome<ByteString>> outcomes = new TreeMap<>();
        private int sent;

        Run() {
            cluster.start();
            world.runUntil("all is at rest", cluster::isAtRest, TIMEOUT_MS);
            send(0, createTopic(), createAcl());
            await();
        }

        void send(int brokerIndex, ApiMessage... requests) {
            ModelBroker.Incarnation broker = Objects
                    .requireNonNull(cluster.brokers().get(brokerIndex).incarnation());
            for (ApiMessage each : requests) {
                int number = sent++;
                ForwardRequest request = new KafkaCall(ApiKeys.forId(each.apiKey()),
                        each.highestSupportedVersion())
                        .request(each).toBuilder().setClientId("admin").setPrincipal("User:admin").build();
                broker.shard.run(() -> broker.client.forward(request, TIMEOUT_MS,
                        outcome -> outcomes.put(number, outcome)));
            }
        }

        Map<Integer, Outcome<ByteString>> await() {
            world.runUntil("all is answered", () -> outcomes.size() == sent, TIMEOUT_MS);
            return outcomes;
        }

        ModelControllerNode loseResponses() {
            world.network.cut(cluster.active().host(), cluster.brokers().getFirst().host());
            return cluster.active();
        }

        boolean hasTopic() {
            return world.history.newest().topics().topic("orders") != null;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void clientsGetTheResponsesOfAnUndisturbedRun(boolean hangs) {
        Run undisturbed = new Run();
        undisturbed.send(0, createPartitions(), deleteAcls(), deleteTopic());
        Set<Boolean> wasCommitted = new HashSet<>();
        for (int delayMs = 0; delayMs <= MAX_DELAY_MS; delayMs += 1 + delayMs / 4) {
            Run run = new Run();
            ModelControllerNode active = run.loseResponses();
            run.send(0, createPartitions(), deleteAcls(), deleteTopic());
            run.world.runForMs(delayMs);
            wasCommitted.add(!run.hasTopic());
            if (hangs)
                Objects.requireNonNull(active.process()).pause();
            else
                active.kill();

            assertThat(run.await()).as("after %d ms", delayMs).isEqualTo(undisturbed.await());
            assertThat(run.hasTopic()).isFalse();
        }
        assertThat(wasCommitted).containsOnly(false, true);
    }

    @Test
    void aRepeatedDeletionSparesANewTopicOfTheSameName() {
        Run run = new Run();
        ModelControllerNode active = run.loseResponses();
        run.send(0, deleteTopic());
        run.world.runUntil("the topic is deleted", () -> !run.hasTopic(), TIMEOUT_MS);
        run.send(1, createTopic());
        run.world.runUntil("it exists again", run::hasTopic, TIMEOUT_MS);
        active.kill();

        assertThat(run.await().values()).allMatch(Outcome.Answered.class::isInstance);
        assertThat(run.hasTopic()).isTrue();
    }

    private static ApiMessage createTopic() {
        CreateTopicsRequestData request = new CreateTopicsRequestData();
        request.topics().add(
                new CreatableTopic().setName("orders").setNumPartitions(1).setReplicationFactor((short) 1));
        return request;
    }

    private static ApiMessage createPartitions() {
        CreatePartitionsRequestData request = new CreatePartitionsRequestData();
        request.topics().add(new CreatePartitionsTopic().setName("orders").setCount(2).setAssignments(null));
        return request;
    }

    private static ApiMessage deleteTopic() {
        return new DeleteTopicsRequestData().setTopics(List.of(new DeleteTopicState().setName("orders")));
    }

    private static ApiMessage createAcl() {
        return new CreateAclsRequestData().setCreations(List.of(new AclCreation()
                .setResourceType(ResourceType.TOPIC.code()).setResourceName("orders").setPrincipal("User:app")
                .setHost("*")
                .setOperation(AclOperation.READ.code()).setPermissionType(AclPermissionType.ALLOW.code())));
    }

    private static ApiMessage deleteAcls() {
        return new DeleteAclsRequestData().setFilters(List.of(new DeleteAclsFilter()
                .setResourceTypeFilter(ResourceType.TOPIC.code()).setResourceNameFilter("orders")
                .setPrincipalFilter(null)
                .setHostFilter(null).setOperation(AclOperation.ANY.code())
                .setPermissionType(AclPermissionType.ANY.code())));
    }
}
