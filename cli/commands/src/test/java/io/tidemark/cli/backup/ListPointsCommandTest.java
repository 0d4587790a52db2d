package io.tidemark.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.backup.BackupJobCommand.PointLine;
import io.tidemark.common.status.PointSummary;
import java.util.List;
import org.junit.jupiter.api.Test;

class ListPointsCommandTest {
    private static PointLine point(String name, long timeMs) {
        return PointLine.of(PointSummary.newBuilder().setName(name).setTimeMs(timeMs).build());
    }

    @Test
    void aWrongClockDoesNotReorderAHistory() {
        assertThat(ListPointsCommand.inOrder(List.of(point("a-1", 900), point("a-2", 20), point("b-1", 10))))
                .map(PointLine::point).containsExactly("b-1", "a-1", "a-2");
    }
}
