package io.tidemark.deploy.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.status.TieredPartition;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class TierStatusCommandTest {
    private final TieredPartition.Builder partition = TieredPartition.newBuilder().setTopic("events")
            .setLocalStartOffset(100).setLocalEndOffset(200).setLocalBytes(900).setPendingBytes(700);

    private String table() {
        StringWriter text = new StringWriter();
        TierStatusCommand.print(List.of(new TierStatusCommand.Led(1, partition.build())),
                new PrintWriter(text));
        return text.toString();
    }

    @Test
    void theBytesToUploadAreUnknownUntilTheLeaderHasReadTheStore() {
        assertThat(table()).containsPattern("900 B +unknown +loading");
        partition.setRemoteStartOffset(0).setRemoteEndOffset(100);
        assertThat(table()).containsPattern("900 B +700 B +behind");
    }
}
