package io.tidemark.testing.conformance.group;

import static io.tidemark.testing.conformance.scenario.GroupRequests.commit;
import static io.tidemark.testing.conformance.scenario.GroupRequests.fetchOffsets;
import static io.tidemark.testing.conformance.scenario.GroupRequests.join;
import static io.tidemark.testing.conformance.scenario.GroupRequests.stable;
import static io.tidemark.testing.conformance.scenario.GroupRequests.sync;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;

/** Scenarios of OffsetDelete. */
final class OffsetDeleteScenarios {
    static OffsetDeleteRequestData of(String group, String topic, int... partitions) {
        var tp = new OffsetDeleteRequestTopic().setName(topic);
        for (int p : partitions) tp.partitions().add(new OffsetDeleteRequestPartition().setPartitionIndex(p));
        var request = new OffsetDeleteRequestData().setGroupId(group);
        request.topics().mustAdd(tp);
        return request;
    }

    @Scenario("of an empty group: committed, not committed, unknown partitions and topics")
    void delete(ScenarioClient client) {
        String topic = client.topic("a", 2);
        String group = client.group("g");
        client.send(commit(client, 8, group, -1, "", topic, 0, 11, "m0"), 8);
        client.send(commit(client, 8, group, -1, "", topic, 1, 11, "m0"), 8);
        client.step("committed", of(group, topic, 0), 0);
        client.step("again", of(group, topic, 0), 0);
        client.step("unknown partition", of(group, topic, 7), 0);
        client.step("unknown topic", of(group, client.name("none"), 0), 0);
        client.step("what is left", fetchOffsets(client, 8, group, null), 8);
    }

    @Scenario("unknown and empty groups, and a group in use")
    void groups(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.step("unknown", of(client.group("none"), topic, 0), 0);
        client.step("empty id", of("", topic, 0), 0);
        String group = client.group("g");
        var member = stable(client, group);
        client.send(commit(client, 8, group, member.generationId(), member.memberId(), topic, 0, 11, "m0"),
                8);
        client.step("in use, with subscriptions it cannot read", of(group, topic, 0), 0);
    }

    private static byte[] subscription(String topic) {
        var b = ConsumerProtocol.serializeSubscription(
                new Subscription(List.of(topic)));
        byte[] out = new byte[b.remaining()];
        b.get(out);
        return out;
    }

    @Scenario("a group in use: the topic it is subscribed to, and another")
    void subscribed(ScenarioClient client) {
        String topic = client.topic("a", 1);
        String second = client.topic("b", 1);
        String group = client.group("g");
        var j = join(group, "");
        j.protocols()
                .mustAdd(new JoinGroupRequestProtocol().setName("range").setMetadata(subscription(topic)));
        var m = client.send(j, 3).as(JoinGroupResponseData.class);
        client.send(sync(group, m.generationId(), m.memberId(), m.memberId()), 3);
        client.send(commit(client, 8, group, m.generationId(), m.memberId(), topic, 0, 11, "m"), 8);
        client.send(commit(client, 8, group, m.generationId(), m.memberId(), second, 0, 12, "m"), 8);
        client.step("subscribed", of(group, topic, 0), 0);
        client.step("not subscribed", of(group, second, 0), 0);
        client.step("what is left", fetchOffsets(client, 8, group, null), 8);
    }
}
