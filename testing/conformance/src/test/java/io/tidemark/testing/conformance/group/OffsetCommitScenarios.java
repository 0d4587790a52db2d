package io.tidemark.testing.conformance.group;

import static io.tidemark.testing.conformance.scenario.GroupRequests.commit;
import static io.tidemark.testing.conformance.scenario.GroupRequests.fetchOffsets;
import static io.tidemark.testing.conformance.scenario.GroupRequests.joined;
import static io.tidemark.testing.conformance.scenario.GroupRequests.stable;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import java.util.ArrayList;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.protocol.ApiKeys;

/** Scenarios of OffsetCommit. */
final class OffsetCommitScenarios {
    @Scenario("without membership, every version; then read")
    void simple(ScenarioClient client) {
        String topic = client.topic("a", 2);
        String group = client.group("g");
        client.each("commit", ApiKeys.OFFSET_COMMIT,
                version -> commit(client, version, group, -1, "", topic, 0, 40 + version, "note " + version));
        client.step("fetch", fetchOffsets(client, 8, group, topic, 0, 1), 8);
    }

    @Scenario("by a member of a stable group, every version")
    void member(ScenarioClient client) {
        String topic = client.topic("a", 1);
        String group = client.group("g");
        var member = stable(client, group);
        client.each("commit", ApiKeys.OFFSET_COMMIT, version -> commit(client, version, group,
                member.generationId(), member.memberId(), topic, 0, 5, null));
    }

    @Scenario("wrong generation, unknown member, unknown group, empty names")
    void invalid(ScenarioClient client) {
        String topic = client.topic("a", 1);
        String group = client.group("g");
        String none = client.group("none");
        var member = stable(client, group);
        for (int version : new int[] {2, 5, 7, 8, 9, 10}) {
            client.step("generation 7", commit(client, version, group, 7, member.memberId(), topic, 0, 1, ""),
                    version);
            client.step("generation 0", commit(client, version, group, 0, member.memberId(), topic, 0, 1, ""),
                    version);
            client.step("unknown member",
                    commit(client, version, group, member.generationId(), "test-none", topic, 0, 1, ""),
                    version);
            client.step("no member, group in use", commit(client, version, group, -1, "", topic, 0, 1, ""),
                    version);
            client.step("member of an unknown group",
                    commit(client, version, none, 1, "test-none", topic, 0, 1, ""), version);
            client.step("generation without member", commit(client, version, none, 1, "", topic, 0, 1, ""),
                    version);
            client.step("empty group", commit(client, version, "", -1, "", topic, 0, 1, ""), version);
        }
    }

    @Scenario("topics and partitions that do not exist")
    void unknown(ScenarioClient client) {
        String topic = client.topic("a", 1);
        String group = client.group("g");
        for (int version : new int[] {2, 7, 8, 9}) {
            client.step("topic", commit(client, version, group, -1, "", client.name("none"), 0, 1, ""),
                    version);
            client.step("partition", commit(client, version, group, -1, "", topic, 6, 1, ""), version);
            client.step("partition -1", commit(client, version, group, -1, "", topic, -1, 1, ""), version);
            client.step("invalid topic", commit(client, version, group, -1, "", "a/b", 0, 1, ""), version);
        }
        var request = commit(client, 10, group, -1, "", topic, 0, 1, "");
        request.topics().getFirst().setTopicId(new Uuid(8, 9));
        client.step("unknown id", request, 10);
        client.step("no topics",
                new OffsetCommitRequestData().setGroupId(group).setGenerationIdOrMemberEpoch(-1), 9);
    }

    @Scenario("metadata: null, the largest, too large; offsets: negative, huge")
    void values(ScenarioClient client) {
        String topic = client.topic("a", 1);
        String group = client.group("g");
        for (int version : new int[] {2, 8, 9}) {
            client.step("null", commit(client, version, group, -1, "", topic, 0, 1, null), version);
            client.step("4096 long", commit(client, version, group, -1, "", topic, 0, 2, "m".repeat(4096)),
                    version);
            client.step("4097 long", commit(client, version, group, -1, "", topic, 0, 3, "m".repeat(4097)),
                    version);
            client.step("offset -1", commit(client, version, group, -1, "", topic, 0, -1, ""), version);
            client.step("offset -2", commit(client, version, group, -1, "", topic, 0, -2, ""), version);
            client.step("huge offset", commit(client, version, group, -1, "", topic, 0, Long.MAX_VALUE, ""),
                    version);
            client.step("fetch", fetchOffsets(client, 8, group, topic, 0), 8);
        }
    }

    @Scenario("leader epochs are kept with the offset")
    void leaderEpochs(ScenarioClient client) {
        String topic = client.topic("a", 1);
        String group = client.group("g");
        for (int epoch : new int[] {0, 7, -1}) {
            var request = commit(client, 8, group, -1, "", topic, 0, 3, "m");
            request.topics().getFirst().partitions().getFirst().setCommittedLeaderEpoch(epoch);
            client.step("epoch " + epoch, request, 8);
            client.step("fetch", fetchOffsets(client, 8, group, topic, 0), 8);
        }
        client.step("fetch without epochs", fetchOffsets(client, 4, group, topic, 0), 4);
    }

    @Scenario("before the SyncGroup")
    void duringRebalance(ScenarioClient client) {
        String topic = client.topic("a", 1);
        String group = client.group("g");
        var member = joined(client, group);
        for (int version : new int[] {2, 8, 9})
            client.step("commit", commit(client, version, group, member.generationId(), member.memberId(),
                    topic, 0, 5, null), version);
    }

    @Scenario("several partitions, one of them bad")
    void onePartitionBad(ScenarioClient client) {
        String topic = client.topic("a", 2);
        String group = client.group("g");
        var request = commit(client, 9, group, -1, "", topic, 0, 3, "m");
        request.topics().getFirst().setPartitions(new ArrayList<>(request.topics().getFirst().partitions()));
        request.topics().getFirst().partitions().add(new OffsetCommitRequestPartition().setPartitionIndex(1)
                .setCommittedOffset(1).setCommittedMetadata("x".repeat(5000)));
        request.topics().getFirst().partitions().add(new OffsetCommitRequestPartition().setPartitionIndex(9)
                .setCommittedOffset(1).setCommittedMetadata(""));
        client.step("three", request, 9);
        client.step("fetch", fetchOffsets(client, 8, group, topic, 0, 1, 9), 8);
    }
}
