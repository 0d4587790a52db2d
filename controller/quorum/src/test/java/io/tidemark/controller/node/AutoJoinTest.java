package io.tidemark.controller.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.system.OsDisk;
import io.tidemark.controller.call.DirectoryIds;
import io.tidemark.controller.rpc.Await;
import io.tidemark.controller.storage.ImageFile;
import io.tidemark.controller.storage.MalformedImageFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests controllers that join the voters, or replace their own lost disk, without an operator. */
class AutoJoinTest {
    private static final int PATIENCE_S = 60;

    private final ControllersInProcess controllers;

    AutoJoinTest(@TempDir Path root) throws Exception {
        controllers = new ControllersInProcess(root);
        controllers.set("controller.quorum.auto.join.enable=true");
    }

    @AfterEach
    void stopAll() throws Exception {
        controllers.stopAll();
    }

    @Test
    void aQuorumGrowsFromOneToThree() throws Exception {
        ready(controllers.start(1, 1));
        CompletableFuture<ControllerNode> second = controllers.start(2, 3);
        ready(controllers.startBy(3, List.of(controllers.voter(1))));
        ready(second);
        assertThat(voters()).containsOnlyKeys(1, 2, 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aVoterReplacesItsLostDiskAndVotesAgain(boolean byBootstrapServers) throws Exception {
        Uuid former = startThree().get(3);
        controllers.stop(3);
        controllers.wipe(3);

        ready(byBootstrapServers ? controllers.startBy(3, List.of(controllers.voter(2), controllers.voter(3)))
                : controllers.start(3, 3));

        assertThat(voters()).containsOnlyKeys(1, 2, 3).doesNotContainValue(former);
        // Node 1 judges node 3 by its snapshot, and needs its vote.
        controllers.stop(2);
        controllers.stop(1);
        ready(controllers.start(1, 3));
    }

    @Test
    void twoEmptyVotersNeitherFormAClusterNorOutvoteTheThird() throws Exception {
        startThree();
        List.of(1, 2, 3).forEach(controllers::stop);
        controllers.wipe(2);
        controllers.wipe(3);

        CompletableFuture<Object> any = CompletableFuture.anyOf(controllers.start(2, 3),
                controllers.start(3, 3));
        assertThatThrownBy(() -> any.get(2, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
        ControllerNode survivor = controllers.start(1, 3).get(PATIENCE_S, TimeUnit.SECONDS);

        assertThatThrownBy(() -> any.get(2, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
        assertThat(survivor.notReadyBecause().orElseThrow()).contains("active controller");
    }

    @Test
    void aDiskThatComesBackAfterItsReplacementHasNoVote(@TempDir Path shelf) throws Exception {
        Uuid former = startThree().get(3);
        controllers.stop(3);
        Files.move(controllers.logDirectory(3), shelf.resolve("log"));
        ready(controllers.start(3, 3));
        Uuid replacement = voters().get(3);
        Await.until("the replacement is in a snapshot", () -> thirdVoterInSnapshots(1).contains(replacement));
        controllers.stop(3);
        controllers.wipe(3);
        Files.move(shelf.resolve("log"), controllers.logDirectory(3));
        ControllerNode returned = startWithoutAutoJoin(3);

        Await.until("it knows",
                () -> returned.notReadyBecause().orElseThrow().contains("another metadata directory"));
        // Its vote would let node 1 lead without what the replacement has acknowledged.
        controllers.stop(2);
        controllers.stop(1);
        ControllerNode first = controllers.start(1, 3).get(PATIENCE_S, TimeUnit.SECONDS);
        assertThat(CompletableFuture
                .supplyAsync(first::hasLeader, CompletableFuture.delayedExecutor(3, TimeUnit.SECONDS)).get())
                .isFalse();
        ready(controllers.start(2, 3));

        controllers.stop(3);
        ready(controllers.start(3, 3));
        assertThat(voters()).containsEntry(3, former);
    }

    @Test
    void aNodeWithTheDataOfAnotherClusterRemovesNoVote() throws Exception {
        Map<Integer, Uuid> before = startThree();
        controllers.stop(3);
        controllers.wipe(3);
        Files.writeString(controllers.logDirectory(3).resolveSibling("meta.properties"),
                "version=1\nnode.id=3\ncluster.id=4L6g3nShT-eMCtK--X86sw\n");

        assertThatThrownBy(() -> ready(controllers.start(3, 3)))
                .hasMessageContaining("belong to cluster 4L6g");

        assertThat(voters()).isEqualTo(before);
    }

    private Set<Uuid> thirdVoterInSnapshots(int node) {
        Set<Uuid> found = new HashSet<>();
        try (var snapshots = Files.newDirectoryStream(controllers.logDirectory(node).resolve("snapshots"),
                "snapshot_*")) {
            for (Path each : snapshots)
                found.add(DirectoryIds.knownTo(ImageFile.read(OsDisk.INSTANCE, each.resolve(ImageFile.NAME)),
                        3));
            return Set.copyOf(found);
        } catch (IOException | MalformedImageFile replacedMeanwhile) {
            return Set.of();
        }
    }

    private ControllerNode startWithoutAutoJoin(int id) throws Exception {
        controllers.set("");
        CompletableFuture<ControllerNode> starting = controllers.start(id, 3);
        controllers.set("controller.quorum.auto.join.enable=true");
        return starting.get(PATIENCE_S, TimeUnit.SECONDS);
    }

    private Map<Integer, Uuid> startThree() throws Exception {
        for (var each : List.of(controllers.start(1, 3), controllers.start(2, 3), controllers.start(3, 3)))
            ready(each);
        return voters();
    }

    private static void ready(CompletableFuture<ControllerNode> starting) throws Exception {
        ControllerNode node = starting.get(PATIENCE_S, TimeUnit.SECONDS);
        Await.until("the controller is ready", () -> node.notReadyBecause().isEmpty());
    }

    private Map<Integer, Uuid> voters() throws Exception {
        return controllers.quorum().currentVoters().stream()
                .collect(Collectors.toMap(ReplicaState::replicaId, ReplicaState::replicaDirectoryId));
    }
}
