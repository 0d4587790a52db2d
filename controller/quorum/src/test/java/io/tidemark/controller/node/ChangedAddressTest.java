package io.tidemark.controller.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.Voter;
import io.tidemark.controller.call.DirectoryIds;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.rpc.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AddRaftVoterRequestData.ListenerCollection;
import org.apache.kafka.common.message.AddRaftVoterResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Complete controllers in one process that keep their data and come back at other addresses. */
class ChangedAddressTest {
    /** Each entry is followed by a snapshot, so that the log loses its configurations. */
    private static final String SNAPSHOTS = "metadata.log.max.record.bytes.between.snapshots=1";

    private final ControllersInProcess controllers;

    ChangedAddressTest(@TempDir Path root) throws IOException {
        controllers = new ControllersInProcess(root);
    }

    @AfterEach
    void stopAll() throws Exception {
        controllers.stopAll();
    }

    private List<Voter> voters(int... ids) {
        return IntStream.of(ids).mapToObj(controllers::voter).toList();
    }

    private static void started(CompletableFuture<ControllerNode> start) throws Exception {
        start.get(20, TimeUnit.SECONDS);
    }

    private static void await(String what, Callable<Boolean> condition) throws Exception {
        Await.until(what, () -> {
            try {
                return condition.call();
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        });
    }

    /** Waits until the metadata has the present address of these voters, and each of them has the whole log. */
    private void awaitServing(int... ids) throws Exception {
        await("the metadata has " + voters(ids),
                () -> controllers.registeredVoters().containsAll(voters(ids)));
        await("all have the log", () -> {
            PartitionData quorum = controllers.quorum();
            return IntStream.of(ids).allMatch(id -> quorum.currentVoters().stream()
                    .anyMatch(
                            each -> each.replicaId() == id && each.logEndOffset() >= quorum.highWatermark()));
        });
    }

    private void form(int count) throws Exception {
        controllers.startAll(count);
        awaitServing(IntStream.rangeClosed(1, count).toArray());
    }

    private void stop(int... ids) {
        IntStream.of(ids).forEach(controllers::stop);
    }

    private HelloResponse hello(int id) {
        return Objects.requireNonNull(controllers.hello(id));
    }

    private Errors add(int id) throws Exception {
        Voter voter = controllers.voter(id);
        ListenerCollection listeners = new ListenerCollection();
        listeners.add(new AddRaftVoterRequestData.Listener().setName("CONTROLLER").setHost(voter.host())
                .setPort(voter.port()));
        return Errors.forCode(controllers.send(new AddRaftVoterRequestData().setClusterId(null).setVoterId(id)
                .setVoterDirectoryId(DirectoryIds.toUuid(hello(id).getDirectoryId())).setListeners(listeners)
                .setTimeoutMs(10_000), AddRaftVoterResponseData.class).errorCode());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", SNAPSHOTS})
    void anOnlyControllerLeadsAtEachNewAddress(String settings) throws Exception {
        controllers.set(settings);
        form(1);
        String cluster = hello(1).getClusterId();
        for (int move = 0; move < 2; move++) {
            stop(1);
            controllers.move(1);
            form(1);
        }
        assertThat(hello(1).getClusterId()).isEqualTo(cluster);
    }

    @Test
    void aMovedVoterVotesAlthoughTheOthersFilesHaveItsFormerAddress() throws Exception {
        form(3);
        stop(3);
        controllers.move(3);
        started(controllers.start(3, 3));
        awaitServing(1, 2, 3);

        stop(controllers.quorum().leaderId() == 2 ? 2 : 1);

        awaitServing(3);
    }

    @Test
    void votersThatExchangedTheirAddressesFormTheQuorumAgain() throws Exception {
        form(3);
        stop(1, 2, 3);
        List<Voter> before = voters(1, 2, 3);
        for (int id = 1; id <= 3; id++) controllers.move(id, before.get(id % 3).port());

        form(3);
    }

    @Test
    void votersThatAllMovedFindEachOtherThroughOneBootstrapServer() throws Exception {
        form(3);
        stop(1, 2, 3);
        for (int id = 1; id <= 3; id++) controllers.move(id);
        for (int id = 1; id <= 3; id++) started(controllers.startBy(id, voters(1)));
        awaitServing(1, 2, 3);

        stop(1);

        awaitServing(2, 3);
    }

    /** It gets a snapshot from a leader that has moved, and the leader may be named after the new voter's address. */
    @Test
    void aNewVoterJoinsAtTheFormerAddressOfAnother() throws Exception {
        controllers.set(SNAPSHOTS);
        form(1);
        int former = controllers.voter(1).port();
        for (int move = 0; move < 2; move++) {
            stop(1);
            controllers.move(1);
            form(1);
        }
        controllers.move(2, former);
        started(controllers.startBy(2, voters(1)));

        assertThat(add(2)).isEqualTo(Errors.NONE);

        awaitServing(1, 2);
        stop(1, 2);
        form(2);
    }

    @Test
    void aFounderThatStartsLateMayBeElsewhereThanTheOthersExpect() throws Exception {
        CompletableFuture<ControllerNode> first = controllers.start(1, 3);
        started(controllers.start(2, 3));
        started(first);
        awaitServing(1, 2);
        controllers.move(3);

        started(controllers.start(3, 3));

        awaitServing(1, 2, 3);
    }
}
