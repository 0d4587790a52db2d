package io.tidemark.controller.raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.NodeManager;
import com.google.protobuf.ByteString;
import io.tidemark.common.config.Voter;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.ImageFingerprint;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.common.port.Shard;
import io.tidemark.controller.active.MetadataQuorum;
import io.tidemark.controller.rpc.Await;
import io.tidemark.controller.storage.ImageFile;
import io.tidemark.controller.storage.SegmentLogStorage;
import io.tidemark.sim.Campaign;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests quorums in one process: the events that a controller receives, and the effect of crashes and full queues. */
class RaftQuorumTest {
    private static final long NO_SNAPSHOTS = Long.MAX_VALUE;
    private static final ConfigResource CLUSTER = new ConfigResource(ConfigResourceType.CLUSTER_DEFAULT, "");

    @TempDir
    Path root = Path.of("");

    private final List<Voter> voters = new ArrayList<>();
    private final Map<Integer, RaftMember> running = new LinkedHashMap<>();
    private long bytesBetweenSnapshots = NO_SNAPSHOTS;
    private RaftSettings.Elections elections = new RaftSettings.Elections(300, 300, 150);

    private void start(int members) throws Exception {
        List<ServerSocket> sockets = new ArrayList<>();
        for (int i = 0; i < members; i++) sockets.add(new ServerSocket(0));
        for (ServerSocket socket : sockets) {
            voters.add(new Voter(voters.size() + 1, "127.0.0.1", socket.getLocalPort()));
            socket.close();
        }
        for (Voter voter : voters) startMember(voter.nodeId());
    }

    private RaftMember startMember(int id) throws IOException, RaftRefused {
        RaftMember member = new RaftMember(directory(id), voters.get(id - 1), voters, elections,
                bytesBetweenSnapshots);
        running.put(id, member);
        return member;
    }

    private Path directory(int id) {
        return root.resolve("node-" + id);
    }

    private void stop(int id) {
        RaftMember stopped = running.remove(id);
        if (stopped == null)
            throw new IllegalStateException(id + " does not run");
        stopped.close();
        stopped.faults.assertNothingBroken();
    }

    @AfterEach
    void stopAll() {
        running.values().forEach(RaftMember::close);
    }

    private int active() throws InterruptedException {
        Await.until("there is an active controller",
                () -> running.values().stream().anyMatch(each -> each.controller.isActive()));
        return running.entrySet().stream().filter(each -> each.getValue().controller.isActive()).findFirst()
                .orElseThrow().getKey();
    }

    private int notActive() throws InterruptedException {
        int active = active();
        return running.keySet().stream().filter(id -> id != active).findFirst().orElseThrow();
    }

    private RaftMember member(int id) {
        RaftMember member = running.get(id);
        if (member == null)
            throw new IllegalStateException(id + " does not run");
        return member;
    }

    private TinyController controller(int id) {
        return member(id).controller;
    }

    private static boolean has(TinyController controller, String key) {
        return controller.image().configs().of(CLUSTER).values().containsKey(key);
    }

    /** Sets a key until it is committed. A failed attempt may be committed as well; repeating it changes nothing. */
    private void commit(String key) throws InterruptedException {
        commit(key, "value of " + key);
    }

    private void commit(String key, String value) throws InterruptedException {
        for (int attempt = 0; attempt < 20; attempt++) {
            TinyController chosen = controller(active());
            int epoch = chosen.activeEpoch();
            chosen.set(key, value);
            Await.until(key + " is decided",
                    () -> has(chosen, key) || chosen.activeEpoch() != epoch);
            if (has(chosen, key))
                return;
        }
        throw new AssertionError(key + " was never committed");
    }

    private void requireEqualImages() throws InterruptedException {
        List<ClusterImage> images = new ArrayList<>();
        Await.until("all are equally far", () -> {
            images.clear();
            running.values().forEach(each -> images.add(each.controller.image()));
            return images.stream().map(ClusterImage::endOffset).distinct().count() == 1;
        });
        assertThat(images.stream().map(ImageFingerprint::of).distinct()).hasSize(1);
    }

    @Test
    void allMembersReceiveTheSameEntriesWithoutAGapAndNothingCommittedIsLost() throws Exception {
        start(3);
        for (int round = 0; round < 3; round++) {
            for (int i = 0; i < 20; i++) commit("key-" + round + "-" + i);
            int stopped = active();
            stop(stopped);
            commit("without-" + stopped + "-" + round);
            startMember(stopped);
        }
        requireEqualImages();
        for (RaftMember each : running.values()) {
            assertThat(each.controller.ownEntries).startsWith(0L, 1L);
            assertThat(each.controller.entries.get()).isEqualTo((int) each.controller.image().endOffset());
            for (int round = 0; round < 3; round++)
                for (int i = 0; i < 20; i++)
                    assertThat(has(each.controller, "key-" + round + "-" + i)).isTrue();
            each.faults.assertNothingBroken();
        }
    }

    @Test
    void aProposalOfAnEarlierTermIsNotAppendedUnderALaterOne() throws Exception {
        start(1);
        commit("before");
        TinyController lone = controller(1);
        int epoch = lone.activeEpoch();
        ByteString late = MetadataBatch.newBuilder().setEpoch(epoch - 1).setSequence(9)
                .addRecords(Events.topic(new Uuid(1, 1), "late")).build().toByteString();
        long before = lone.image().endOffset();
        lone.proposeIn(epoch - 1, late);
        Await.until("it failed", () -> lone.events.contains("failed in " + (epoch - 1)));
        assertThat(lone.image().endOffset()).isEqualTo(before);
    }

    @Test
    void aResignationTransfersLeadershipAndASingleControllerBeginsANewEpoch() throws Exception {
        start(3);
        commit("before");
        requireEqualImages();
        int first = active();
        controller(first).resign();
        Await.until("another one is active", () -> running.entrySet().stream()
                .anyMatch(each -> each.getKey() != first && each.getValue().controller.isActive()));
        commit("after");
        for (int id = 2; id <= 3; id++) stop(id);
        stop(1);
        voters.clear();
        root = root.resolve("lone");
        start(1);
        commit("alone");
        int epoch = controller(1).activeEpoch();
        controller(1).resign();
        Await.until("it is active again", () -> controller(1).activeEpoch() > epoch);
        commit("alone again");
    }

    @Test
    void aTransferOfLeadershipWaitsUntilAnotherNodeLeads() throws Exception {
        start(3);
        commit("before");
        int first = active();
        member(first).node().transferLeadership();
        assertThat(member(first).node().isLeaderOrTransferring()).isFalse();
        Await.until("another one is active", () -> running.values().stream()
                .anyMatch(each -> each.controller.isActive() && each.controller.activeEpoch() > 0));
        commit("after");
        requireEqualImages();
    }

    /** For example, when nodes are stopped one after the other. */
    @Test
    void aTransferOfLeadershipSkipsAVoterThatHasJustStopped() throws Exception {
        start(3);
        commit("before");
        requireEqualImages();
        for (int round = 1; round <= 3; round++) {
            int first = active();
            int gone = notActive();
            stop(gone);
            Await.until("the leader sees the closed connection", () -> !VoterConnections
                    .isConnected(jraft(first), RaftSettings.peer(voters.get(gone - 1)).getEndpoint()));
            member(first).node().transferLeadership();
            assertThat(member(first).node().isLeaderOrTransferring()).as("round %d", round).isFalse();
            Await.until("another one is active", () -> running.entrySet().stream()
                    .anyMatch(each -> each.getKey() != first && each.getValue().controller.isActive()));
            startMember(gone);
            commit("after " + round);
            requireEqualImages();
        }
    }

    @Test
    void aShardThatDoesNotKeepUpBlocksRaft() throws Exception {
        start(3);
        commit("before");
        requireEqualImages();
        RaftMember slow = member(notActive());
        CountDownLatch resume = new CountDownLatch(1);
        block(slow.shards.shard(0), resume);
        overfill("first");
        Await.until("raft is held back", () -> slow.node().isBlockedByShard());
        assertThat(has(slow.controller, "large-first-0")).isFalse();
        resume.countDown();
        commit("after");
        Await.until("the slow one has it, too", () -> has(slow.controller, "after"));
        requireEqualImages();
    }

    @Test
    void aStopDoesNotWaitForAShardThatDoesNotKeepUp() throws Exception {
        start(3);
        commit("before");
        requireEqualImages();
        int stopped = notActive();
        CountDownLatch longAfter = new CountDownLatch(1);
        block(member(stopped).shards.shard(0), longAfter);
        overfill("second");
        Await.until("raft is held back", () -> member(stopped).node().isBlockedByShard());
        member(stopped).node().close();
        longAfter.countDown();
        stop(stopped);
    }

    @Test
    void aLeaderWhoseShardHangsIsReplaced() throws Exception {
        start(3);
        commit("before");
        int hung = active();
        CountDownLatch resume = new CountDownLatch(1);
        block(member(hung).shards.shard(0), resume);
        Await.until("another one is active", () -> running.entrySet().stream()
                .anyMatch(each -> each.getKey() != hung && each.getValue().controller.isActive()));
        resume.countDown();
        Await.until("the hung one has heard", () -> !controller(hung).isActive());
        commit("after");
        requireEqualImages();
    }

    /** The term was ended by another node before the request is executed. */
    @Test
    void anEndOfATermThatIsOverEndsNoOther() throws Exception {
        start(3);
        commit("before");
        requireEqualImages();
        TinyController leader = controller(active());
        int epoch = leader.activeEpoch();
        Resignation.endTerm(jraft(notActive()), epoch - 1);
        leader.set("after", "value");
        Await.until("it is decided", () -> has(leader, "after") || leader.activeEpoch() != epoch);
        assertThat(leader.activeEpoch()).isEqualTo(epoch);
    }

    /** The follower repeatedly has no contact for longer than an election timeout. Takes ten seconds of real time. */
    @Test
    void aFollowerWhoseNetworkStallsEndsNoTerm() throws Exception {
        elections = new RaftSettings.Elections(1_000, 1_000, 500);
        start(3);
        commit("before");
        requireEqualImages();
        int active = active();
        int epoch = controller(active).activeEpoch();
        Shard network = member(notActive()).shards.shard(1);
        CountDownLatch never = new CountDownLatch(1);
        for (int i = 0; i < 4; i++) {
            CountDownLatch resume = new CountDownLatch(1);
            block(network, resume);
            assertThat(never.await(1_800, TimeUnit.MILLISECONDS)).isFalse();
            resume.countDown();
            assertThat(never.await(700, TimeUnit.MILLISECONDS)).isFalse();
        }
        assertThat(controller(active).activeEpoch()).isEqualTo(epoch);
        commit("after");
        requireEqualImages();
    }

    /** Its state machine waits for the shard, so it never learns that the node is the leader. */
    @Test
    @Tag(Campaign.PROCESSES)
    @Campaign.Only
    void aNodeThatIsElectedWhileItsShardHangsTransfersLeadership() throws Exception {
        start(3);
        commit("before");
        requireEqualImages();
        int hung = notActive();
        CountDownLatch resume = new CountDownLatch(1);
        block(member(hung).shards.shard(0), resume);
        overfill("third");
        Await.until("raft is held back", () -> member(hung).node().isBlockedByShard());
        int epoch = controller(active()).activeEpoch();
        Await.until("it takes leadership over", () -> {
            running.keySet().forEach(
                    id -> jraft(id).transferLeadershipTo(RaftSettings.peer(voters.get(hung - 1))));
            return jraft(hung).isLeader(false);
        });
        Await.until("another one is active", () -> running.values().stream()
                .anyMatch(each -> each.controller.isActive() && each.controller.activeEpoch() > epoch));
        assertThat(controller(hung).isActive()).isFalse();
        resume.countDown();
        commit("after");
        requireEqualImages();
    }

    private Node jraft(int id) {
        return NodeManager.getInstance().get(RaftRuntime.GROUP, RaftSettings.peer(voters.get(id - 1)));
    }

    /** Commits more than the limit of entries that wait for a shard. */
    private void overfill(String again) throws InterruptedException {
        String value = "x".repeat(MetadataQuorum.MAX_ENTRY_BYTES - 1_000);
        int entries = QuorumEventQueue.MAX_WAITING_BYTES / value.length() + 2;
        for (int i = 0; i < entries; i++) commit("large-" + again + "-" + i, value);
    }

    /** Blocks a shard until the latch opens. */
    private static void block(Shard shard, CountDownLatch resume) throws InterruptedException {
        CountDownLatch held = new CountDownLatch(1);
        shard.execute(() -> {
            held.countDown();
            try {
                resume.await();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        });
        held.await();
    }

    @Test
    void aMemberThatIsFarBehindGetsTheSnapshotAndThenTheLog() throws Exception {
        bytesBetweenSnapshots = 2_000;
        start(3);
        commit("before");
        requireEqualImages();
        int behind = notActive();
        stop(behind);
        for (int i = 0; i < 200; i++) commit("key-" + i);
        Await.until("there are snapshots", () -> running.keySet().stream().allMatch(this::hasSnapshot));
        for (int i = 200; i < 400; i++) commit("key-" + i);
        RaftMember member = startMember(behind);
        commit("after");
        Await.until("it has caught up", () -> has(member.controller, "after"));
        requireEqualImages();
        assertThat(member.controller.snapshots.get()).isPositive();
        assertThat(member.controller.entries.get()).isLessThan(400);

        List<Path> installed = images(behind);
        for (int i = 400; i < 600; i++) commit("key-" + i);
        Await.until("a newer snapshot has replaced the installed one",
                () -> hasSnapshot(behind) && Collections.disjoint(installed, images(behind)));
    }

    private boolean hasSnapshot(int id) {
        return !images(id).isEmpty();
    }

    private List<Path> images(int id) {
        try (Stream<Path> files = Files.walk(directory(id))) {
            return files.filter(each -> each.endsWith(ImageFile.NAME) && !each.toString().contains("temp"))
                    .toList();
        } catch (IOException | java.io.UncheckedIOException e) {
            return List.of();
        }
    }

    @Test
    void aSmallImageIsSavedLongBeforeTheMostThatMayBeReplayed() throws Exception {
        start(1);
        String value = "x".repeat(SnapshotGenerator.MIN_BYTES / 10);
        for (int i = 0; i < 9; i++) commit("key", value + i);
        assertThat(hasSnapshot(1)).isFalse();
        for (int i = 9; i < 12; i++) commit("key", value + i);
        Await.until("there is a snapshot", () -> hasSnapshot(1));
    }

    @Test
    void aStartBeginsWithTheSnapshotAndRefusesADamagedOne() throws Exception {
        bytesBetweenSnapshots = 2_000;
        start(1);
        for (int i = 0; i < 200; i++) commit("key-" + i);
        Await.until("there is a snapshot", () -> hasSnapshot(1));
        String before = ImageFingerprint.of(controller(1).image());
        stop(1);
        RaftMember again = startMember(1);
        Await.until("it is active", again.controller::isActive);
        assertThat(again.controller.snapshots.get()).isEqualTo(1);
        assertThat(again.controller.entries.get()).isLessThan(200);
        assertThat(has(again.controller, "key-199")).isTrue();
        assertThat(before).isNotEqualTo(ImageFingerprint.of(again.controller.image()));
        stop(1);
        Path image = images(1).getLast();
        byte[] bytes = Files.readAllBytes(image);
        bytes[bytes.length / 2] ^= 1;
        Files.write(image, bytes, StandardOpenOption.TRUNCATE_EXISTING);
        assertThatThrownBy(() -> startMember(1)).as("a damaged snapshot").isInstanceOf(RaftRefused.class)
                .hasMessageContaining("checksum").hasMessageContaining("remove this voter");
        bytes[bytes.length / 2] ^= 1;
        Files.write(image, bytes, StandardOpenOption.TRUNCATE_EXISTING);
        startMember(1);
        commit("whole again");
    }

    /** JRaft's join() waits for a thread that was not started in this case. */
    @Test
    @Timeout(30)
    void aLogThatCannotBeOpenedIsARefusalAndNoHang() throws Exception {
        Path segment = directory(1).resolve(SegmentLogStorage.DIRECTORY_NAME)
                .resolve("00000000000000000000.log");
        Files.createDirectories(segment);
        assertThatThrownBy(() -> start(1)).isInstanceOf(RaftRefused.class)
                .hasMessageContaining("Failed to open the raft log").hasMessageContaining("it is missing");
    }

    @Test
    @Timeout(30)
    void refusedNodesLeaveTheThreadsForOthersInTheSameProcess() throws Exception {
        Files.createDirectories(
                directory(1).resolve(SegmentLogStorage.DIRECTORY_NAME).resolve("00000000000000000000.log"));
        for (int i = 0; i < 3; i++)
            assertThatThrownBy(() -> start(1)).isInstanceOf(RaftRefused.class);
        Files.move(directory(1), directory(1).resolveSibling("refused"));
        start(1);
        commit("after the refusals");
    }

    /** JRaft would treat it as a node that never voted, and it could vote twice in one term. */
    @Test
    void aNodeThatHasLostItsVotesIsRefused() throws Exception {
        start(1);
        commit("before");
        stop(1);
        Path votes = directory(1).resolve(SegmentLogStorage.DIRECTORY_NAME).resolve("raft-meta/raft_meta");
        byte[] whole = Files.readAllBytes(votes);
        Files.delete(votes);
        assertThatThrownBy(() -> startMember(1)).isInstanceOf(RaftRefused.class)
                .hasMessageContaining("The votes of this node are lost: there is a metadata log, but no ");
        for (byte[] damaged : List.of(new byte[0], new byte[20], "no lengths are here".getBytes(UTF_8))) {
            Files.write(votes, damaged);
            assertThatThrownBy(() -> startMember(1)).isInstanceOf(RaftRefused.class)
                    .hasMessageContaining("raft_meta is damaged");
        }
        Files.write(votes, whole);
        startMember(1);
        commit("after");
    }

    /**
     * A node that stops because its disk is full cannot complete JRaft's last write either, and must still report the
     * original reason.
     */
    @Test
    void aDiskThatFailsWhileTheNodeStopsBreaksNothing() throws Exception {
        start(1);
        commit("before");
        Path vote = directory(1).resolve(SegmentLogStorage.DIRECTORY_NAME).resolve("raft-meta");
        try (Stream<Path> files = Files.list(vote)) {
            for (Path file : files.toList()) Files.delete(file);
        }
        Files.delete(vote);
        Files.createFile(vote);
        stop(1);
    }

    @Test
    void aCommittedEntryThatContradictsTheImageIsABrokenInvariant() throws Exception {
        start(1);
        commit("before");
        RaftMember lone = member(1);
        lone.controller.propose(List.of(Events.topicDeleted(new Uuid(1, 1))));
        Await.until("the fault is reported", () -> !lone.faults.reported().isEmpty());
        assertThat(lone.faults.reported().getFirst()).hasMessageContaining("contradicts");
    }
}
