package io.tidemark.testing.conformance.admin;

import static io.tidemark.testing.conformance.scenario.TopicRequests.BROKER;
import static io.tidemark.testing.conformance.scenario.TopicRequests.TOPIC;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import java.util.List;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumRequestData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumRequestData.TopicData;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.ListConfigResourcesResponseData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UnregisterControllerRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import org.apache.kafka.common.protocol.ApiKeys;

/** Scenarios of DescribeQuorum, UnregisterBroker, UpdateFeatures and ListConfigResources. */
final class QuorumScenarios {
    static DescribeQuorumRequestData of(String topic, int partition) {
        return new DescribeQuorumRequestData().setTopics(List.of(new TopicData().setTopicName(topic)
                .setPartitions(List.of(new PartitionData().setPartitionIndex(partition)))));
    }

    @Scenario("what it looks like, every version; numbers are not compared")
    void everyVersion(ScenarioClient client) {
        client.each("quorum", ApiKeys.DESCRIBE_QUORUM, version -> of("__cluster_metadata", 0));
    }

    @Scenario("another topic, another partition")
    void unknown(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.step("another topic", of(topic, 0));
        client.step("another partition", of("__cluster_metadata", 5));
        client.step("none", new DescribeQuorumRequestData());
    }

    @Scenario("a broker that does not exist is unregistered")
    void unregister(ScenarioClient client) {
        client.step("9999", new UnregisterBrokerRequestData().setBrokerId(9999), 0);
        client.step("-1", new UnregisterBrokerRequestData().setBrokerId(-1), 0);
    }

    @Scenario("the active controller, and one that does not exist, are unregistered")
    void unregisterController(ScenarioClient client) {
        client.step("active", new UnregisterControllerRequestData().setControllerId(ScenarioClient.NODE), 0);
        client.step("9999", new UnregisterControllerRequestData().setControllerId(9999), 0);
    }

    @Scenario("feature updates that are only validated")
    void updateFeatures(ScenarioClient client) {
        for (int version = 0; version <= ApiKeys.UPDATE_FEATURES.latestVersion(false); version++) {
            for (String f : new String[] {"no.such.feature", "metadata.version"}) {
                for (int level : new int[] {1, 32000, -1}) {
                    var request = new UpdateFeaturesRequestData().setTimeoutMs(5000)
                            .setValidateOnly(version > 0);
                    if (version == 0 && !f.equals("no.such.feature"))
                        continue;
                    var u = new FeatureUpdateKey().setFeature(f).setMaxVersionLevel((short) level);
                    if (version == 0)
                        u.setAllowDowngrade(false);
                    else
                        u.setUpgradeType((byte) 1);
                    request.featureUpdates().mustAdd(u);
                    client.step(f + " to " + level, request, version);
                }
            }
        }
        client.step("none", new UpdateFeaturesRequestData().setTimeoutMs(5000).setValidateOnly(true));
    }

    @Scenario("config resources listed")
    void listConfigResources(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.step("client metrics", new ListConfigResourcesRequestData(), 0);
        client.step("brokers", new ListConfigResourcesRequestData().setResourceTypes(List.of(BROKER)), 1);
        client.step("type 99", new ListConfigResourcesRequestData().setResourceTypes(List.of((byte) 99)), 1);
        var response = client.send(new ListConfigResourcesRequestData().setResourceTypes(List.of(TOPIC)), 1)
                .as(ListConfigResourcesResponseData.class);
        client.note("my topic is among them",
                response.configResources().stream().anyMatch(x -> x.resourceName().equals(topic)));
    }
}
