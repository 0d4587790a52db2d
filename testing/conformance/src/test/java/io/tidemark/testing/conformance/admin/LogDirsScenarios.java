package io.tidemark.testing.conformance.admin;

import static io.tidemark.testing.conformance.scenario.TopicRequests.ints;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import io.tidemark.testing.conformance.scenario.TestBatch;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData.AlterReplicaLogDir;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData.AlterReplicaLogDirTopic;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData.DescribableLogDirTopic;
import org.apache.kafka.common.message.DescribeLogDirsRequestData.DescribableLogDirTopicCollection;
import org.apache.kafka.common.protocol.ApiKeys;

/** Scenarios of DescribeLogDirs and AlterReplicaLogDirs. */
final class LogDirsScenarios {
    static DescribeLogDirsRequestData of(String topic, int... partitions) {
        var request = new DescribeLogDirsRequestData().setTopics(new DescribableLogDirTopicCollection());
        request.topics()
                .mustAdd(new DescribableLogDirTopic().setTopic(topic).setPartitions(ints(partitions)));
        return request;
    }

    @Scenario("the partitions of a topic, every version")
    void describe(ScenarioClient client) {
        String topic = client.topic("a", 2);
        client.write(topic, 0, TestBatch.of("x").build());
        client.each("describe", ApiKeys.DESCRIBE_LOG_DIRS, version -> of(topic, 0, 1));
    }

    @Scenario("partitions that do not exist, and no topics")
    void unknown(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.step("topic", of(client.name("none"), 0));
        client.step("partition", of(topic, 5));
        client.step("none",
                new DescribeLogDirsRequestData().setTopics(new DescribableLogDirTopicCollection()));
    }

    @Scenario("moving a log to a folder that does not exist")
    void alter(ScenarioClient client) {
        String a = client.topic("a", 1);
        for (int version = ApiKeys.ALTER_REPLICA_LOG_DIRS
                .oldestVersion(); version <= ApiKeys.ALTER_REPLICA_LOG_DIRS.latestVersion(false); version++) {
            for (String topic : new String[] {a, client.name("none")}) {
                var d = new AlterReplicaLogDir().setPath("/no-such/folder");
                d.topics().mustAdd(new AlterReplicaLogDirTopic().setName(topic).setPartitions(ints(0)));
                var request = new AlterReplicaLogDirsRequestData();
                request.dirs().mustAdd(d);
                client.step(topic, request, version);
            }
        }
    }
}
