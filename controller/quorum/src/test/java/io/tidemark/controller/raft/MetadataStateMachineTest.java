package io.tidemark.controller.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.Voter;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.controller.rpc.Await;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetadataStateMachineTest {
    @Test
    void metadataOfALaterReleaseStopsTheNode(@TempDir Path directory) throws Exception {
        Voter voter;
        try (ServerSocket free = new ServerSocket(0)) {
            voter = new Voter(1, "127.0.0.1", free.getLocalPort());
        }
        RaftSettings.Elections elections = new RaftSettings.Elections(300, 300, 150);
        try (RaftMember lone = new RaftMember(directory, voter, List.of(voter), elections, Long.MAX_VALUE)) {
            Await.until("it is active", lone.controller::isActive);
            lone.controller.propose(List.of(Events.featureLevel("metadata.version", 99)));
            Await.until("the fault is reported", () -> !lone.faults.reported().isEmpty());
            assertThat(lone.faults.reported().getFirst()).hasMessageContaining("level 99");
        }
    }
}
