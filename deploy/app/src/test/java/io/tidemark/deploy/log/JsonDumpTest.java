package io.tidemark.deploy.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.controller.inspect.MetadataEntrySink.EntryPosition;
import io.tidemark.controller.inspect.MetadataLogReplay.ReplayResult;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class JsonDumpTest {
    @Test
    void theClientConfigsOfAMirrorHaveNoValues() {
        MetadataBatch.Builder batch = MetadataBatch.newBuilder();
        batch.addRecordsBuilder().getMirrorChangedBuilder().addClientConfigsBuilder().setKey("sasl.custom")
                .setValue("hunter2");
        StringWriter out = new StringWriter();
        new JsonDump(new JsonLines(out), new DumpLimit(new PrintWriter(out), false, 1))
                .event(new EntryPosition(Path.of("0.log"), 0, 1, 0), batch.build(), 0,
                        new ReplayResult.Replayed(), "");
        assertThat(out.toString()).contains("sasl.custom").doesNotContain("hunter2");
    }
}
