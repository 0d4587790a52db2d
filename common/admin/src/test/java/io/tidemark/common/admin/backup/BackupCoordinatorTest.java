package io.tidemark.common.admin.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.NodeStatusResult;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackupCoordinatorTest {
    @Test
    void aBrokerThatDiesDuringARequestIsNotTakenForKafka() throws CommandException {
        NodeStatusResult closed = new NodeStatusResult.NotSupported();
        NodeStatusResult down = new NodeStatusResult.NotAnswered(NodeStatusResult.Reason.REFUSED,
                "it is down");

        assertThat(BackupCoordinator.untilAnswered(List.of(closed, down, down).iterator()::next))
                .isEqualTo(down);
        assertThat(BackupCoordinator.untilAnswered(() -> closed)).isEqualTo(closed);
    }
}
