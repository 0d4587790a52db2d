package io.tidemark.common.admin.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.mirror.CopyProgress;
import io.tidemark.common.mirror.CopyState;
import io.tidemark.common.mirror.MirrorFinding;
import io.tidemark.common.mirror.MirrorResponse;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class MirrorReportTest {
    private final ScriptedBrokers brokers = new ScriptedBrokers();

    private String json() throws CommandException {
        StringWriter out = new StringWriter();
        new JsonLines(out).write(MirrorReport.of(new MirrorClient(brokers).describe("old", "")));
        return out.toString().replace("\"", "");
    }

    @Test
    void recordsAddUpAndTheLongestTimeCounts() throws Exception {
        brokers.first.getPartitionsBuilder(0).setLagRecords(3).setLagMs(700);
        brokers.second.getPartitionsBuilder(0).setLagRecords(4).setLagMs(200);
        assertThat(json()).contains("state:copying,healthy:true,lagRecords:7,lagMs:700");
    }

    @Test
    void onePartitionWithoutALeaderMakesTheLagUnknown() throws Exception {
        brokers.second.clearPartitions();
        assertThat(json()).contains("healthy:false,lagRecords:null,lagMs:null", "partition:1,state:unknown");
    }

    @Test
    void theLagIsUnknownBeforeTheSourcesTopicsWereListed() throws Exception {
        brokers.first.clearSynchronizedAgoMs();
        assertThat(json()).contains("state:connecting,healthy:false,lagRecords:null");
    }

    @Test
    void theReportOfAFormerLeaderIsIgnored() throws Exception {
        brokers.second.addPartitions(
                CopyProgress.newBuilder().setTopic("orders").setLeaderEpoch(1).setState(CopyState.DIVERGED));
        assertThat(json()).contains("state:halted,healthy:false,lagRecords:null");
    }

    @Test
    void runningClientsOfTheSourceAreHealthy() throws Exception {
        brokers.first.clearSynchronizedAgoMs()
                .addFindings(MirrorFinding.newBuilder().setBlocking(true).setPending(true));
        assertThat(json()).contains("state:copying,healthy:true,lagRecords:0");
    }

    @Test
    void anEstimateNeedsAllSizesAndRespectsTheThrottle() {
        MirrorResponse.Builder response = MirrorResponse.newBuilder();
        response.getSourceBuilder().setBytesPerSecond(100).addTopicsBuilder().setBytes(1_000);
        assertThat(SourceCheck.of(response.build(), 0).estimatedSeconds()).contains(10L);
        assertThat(SourceCheck.of(response.build(), 20).estimatedSeconds()).contains(50L);
        response.getSourceBuilder().addTopicsBuilder();
        assertThat(SourceCheck.of(response.build(), 20).estimatedSeconds()).isEmpty();
    }
}
