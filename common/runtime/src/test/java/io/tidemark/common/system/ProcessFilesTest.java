package io.tidemark.common.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessFilesTest {
    @Test
    void theLimitOfOpenFilesIsKnownWithoutProc(@TempDir Path empty) {
        assertThat(ProcessFiles.maxOpenFiles(empty.resolve("limits"))).isEqualTo(ProcessFiles.maxOpenFiles());
    }
}
