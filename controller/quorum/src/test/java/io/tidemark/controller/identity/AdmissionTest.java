package io.tidemark.controller.identity;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.ActiveController;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.ControllerCalls;
import io.tidemark.controller.call.DirectoryIds;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.call.VoterAddress;
import io.tidemark.controller.client.ReportedVoters;
import io.tidemark.controller.identity.Admission.Verdict;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class AdmissionTest {
    private static final Uuid MINE = new Uuid(1, 1);
    private static final Uuid EARLIER = new Uuid(1, 2);
    private static final Set<Integer> THREE = Set.of(1, 2, 3);

    private final FailingFaultHandler faults = new FailingFaultHandler();
    private final SimulatedDisk disk = new SimulatedDisk(1);
    private final ControllerIdentity self = new ControllerIdentity(new VoterFile(1, MINE, ""),
            disk, Path.of("/data/__cluster_metadata-0"),
            new MetadataLogDirectory(disk, Path.of("/data"), List.of()),
            Runnable::run, faults);
    private final Map<Integer, HelloResponse> answers = new HashMap<>();

    private static HelloResponse.Builder unformed(int nodeId) {
        return HelloResponse.newBuilder().setStatus(CallStatus.ANSWERED).setNodeId(nodeId)
                .setActiveController(ActiveController.newBuilder().setNodeId(-1));
    }

    private static HelloResponse.Builder formed(int nodeId, int active) {
        return unformed(nodeId).setClusterId("a-cluster")
                .setActiveController(ActiveController.newBuilder().setNodeId(active).setEpoch(5));
    }

    private Verdict judge(Set<Integer> voters, HelloResponse.Builder... responses) {
        answers.clear();
        for (HelloResponse.Builder each : responses) answers.put(each.getNodeId(), each.build());
        return Admission.decide(self, voters, answers);
    }

    @Test
    void aClusterIsFormedByAMajorityOfItsVoters() {
        assertThat(judge(Set.of(1))).isInstanceOf(Verdict.FormCluster.class);
        assertThat(judge(THREE)).isInstanceOf(Verdict.Unknown.class);
        assertThat(judge(THREE, unformed(2))).isInstanceOf(Verdict.FormCluster.class);
        assertThat(judge(Set.of(1, 2, 3, 4), unformed(2))).isInstanceOf(Verdict.Unknown.class);
        assertThat(judge(Set.of(1, 2, 3, 4), unformed(2), unformed(3)))
                .isInstanceOf(Verdict.FormCluster.class);
    }

    @Test
    void anUnknownNodeJoinsAfterResponsesOfTheActiveControllerAndAMajority() {
        assertThat(judge(THREE, formed(2, 2), unformed(3))).isInstanceOf(Verdict.JoinAsObserver.class);
        assertThat(judge(THREE, formed(2, 2), formed(3, 2))).isInstanceOf(Verdict.JoinAsObserver.class);
        assertThat(judge(THREE, formed(2, 2))).isInstanceOf(Verdict.Unknown.class);
        assertThat(judge(THREE, formed(2, 3), formed(3, -1))).isInstanceOf(Verdict.Unknown.class);
    }

    @Test
    void aNodeKnownByAnotherDirectoryLacksItsLog() {
        HelloResponse.Builder knows = formed(3, 2).setKnownDirectoryId(DirectoryIds.of(EARLIER));
        assertThat(judge(THREE, unformed(2), knows)).isEqualTo(new Verdict.LogMissing(EARLIER));
        assertThat(judge(THREE, formed(2, 2), formed(3, 2).setKnownDirectoryId(DirectoryIds.of(MINE))))
                .isInstanceOf(Verdict.JoinAsObserver.class);
    }

    @Test
    void theActiveControllersResponseWinsUnlessThereIsALaterEpoch() {
        HelloResponse.Builder lagging = formed(3, 2).setStatus(CallStatus.REFUSED)
                .setRefusal("Known otherwise.")
                .setKnownDirectoryId(DirectoryIds.of(EARLIER));
        assertThat(judge(THREE, formed(2, 2), lagging)).isInstanceOf(Verdict.JoinAsObserver.class);
        assertThat(judge(THREE, lagging, formed(2, 2).setKnownDirectoryId(DirectoryIds.of(EARLIER))))
                .isEqualTo(new Verdict.LogMissing(EARLIER));
        lagging.setActiveController(ActiveController.newBuilder().setNodeId(4).setEpoch(6));
        assertThat(judge(THREE, formed(2, 2), lagging)).isEqualTo(new Verdict.LogMissing(EARLIER));
        assertThat(judge(THREE, formed(2, 2), formed(3, 4).setActiveController(
                ActiveController.newBuilder().setNodeId(4).setEpoch(6)))).isInstanceOf(Verdict.Unknown.class);
    }

    @Test
    void aRefusalIsPassedOn() {
        assertThat(judge(THREE, unformed(2).setStatus(CallStatus.REFUSED).setRefusal("Go away.")))
                .isEqualTo(new Verdict.Refused("Go away."));
    }

    /** Returns the responses that the test sets, and fails all other calls. */
    private static final class Voters implements ControllerCalls {
        final SimulatedShard shard;
        final Map<Integer, HelloResponse> responses = new HashMap<>();
        int calls;

        Voters(SimulatedShard shard) {
            this.shard = shard;
        }

        @Override
        public void call(int nodeId, Message request, long timeoutMs, Consumer<Outcome<Message>> done) {
            calls++;
            HelloResponse response = responses.get(nodeId);
            shard.execute(() -> done.accept(response == null ? new Outcome.NotDone<>("not there")
                    : new Outcome.Answered<>(response)));
        }

        @Override
        public void disconnect(int nodeId) {}
    }

    /** The file names 1, 2 and 3; since then 4 has replaced 3, and is active. */
    @Test
    void votersThatTheOthersNameAreQueriedToo() {
        SimulatedScheduler scheduler = new SimulatedScheduler(1);
        SimulatedShard shard = scheduler.shard("controller");
        Voters voters = new Voters(shard);
        List<Verdict> verdicts = new ArrayList<>();
        AdmissionRound rounds = new AdmissionRound(shard, voters,
                new ControllerHandshake(self, new KnownControllers(), () -> ClusterImage.EMPTY), self, THREE,
                new ReportedVoters(),
                verdicts::add);
        for (int id : new int[] {2, 4})
            voters.responses.put(id, formed(id, 4).addVoters(VoterAddress.newBuilder().setNodeId(2))
                    .addVoters(VoterAddress.newBuilder().setNodeId(4)).build());
        shard.execute(rounds::begin);
        scheduler.runForMs(4 * AdmissionRound.ROUND_MS, 1000);
        assertThat(verdicts).containsExactly(new Verdict.JoinAsObserver("a-cluster"));
    }

    @Test
    void theOthersAreQueriedUntilThereIsAVerdict() {
        SimulatedScheduler scheduler = new SimulatedScheduler(1);
        SimulatedShard shard = scheduler.shard("controller");
        Voters voters = new Voters(shard);
        List<Verdict> verdicts = new ArrayList<>();
        AdmissionRound rounds = new AdmissionRound(shard, voters,
                new ControllerHandshake(self, new KnownControllers(), () -> ClusterImage.EMPTY), self, THREE,
                new ReportedVoters(),
                verdicts::add);
        shard.execute(rounds::begin);
        scheduler.runForMs(10 * AdmissionRound.ROUND_MS, 1000);
        assertThat(verdicts).isEmpty();
        assertThat(voters.calls).isBetween(20, 22);
        voters.responses.put(3, unformed(3).build());
        scheduler.runForMs(2 * AdmissionRound.ROUND_MS, 1000);
        assertThat(verdicts).singleElement().isInstanceOf(Verdict.FormCluster.class);
        int calls = voters.calls;
        scheduler.runForMs(10 * AdmissionRound.ROUND_MS, 1000);
        assertThat(voters.calls).isEqualTo(calls);
    }
}
