package io.tidemark.testing.system.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Path;
import java.util.List;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Profiles a running node, as an operator would. */
@EnabledOnOs(OS.LINUX)
class FlightRecorderIT {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final String JCMD = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();

    @TempDir
    Path directory;

    @Test
    void theThreadsOfAControllerAreSampled() throws Exception {
        Path recording = directory.resolve("node.jfr");
        try (TidemarkCluster cluster = TidemarkCluster.create(directory, LAUNCHER, 1, "")) {
            cluster.startAll();
            String pid = Long.toString(cluster.process(1).pid());
            Command.in(directory, JCMD, pid, "JFR.start", "jdk.ExecutionSample#period=1ms").output();
            CreatedTopics.create(cluster.bootstrapServers(), List.of("work"), 500, 1);
            Command.in(directory, JCMD, pid, "JFR.dump", "filename=" + recording).output();
        }
        assertThat(RecordingFile.readAllEvents(recording).stream().map(each -> each.getEventType().getName())
                .distinct()).contains("jdk.ExecutionSample");
    }
}
