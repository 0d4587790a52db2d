package io.tidemark.broker.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.ForwardingDisk;
import io.tidemark.common.system.OsDisk;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BackupOriginTest {
    private static Optional<String> mounts(String volume, String mount, String directory) {
        return new BackupOrigin(new ForwardingDisk(OsDisk.INSTANCE) {
            @Override
            public String volumeId(Path path) {
                return volume;
            }

            @Override
            public String mountId(Path path) {
                return mount;
            }
        }, List.of(Path.of(directory))).mounts();
    }

    @Test
    void onlyTheSameMountOfTheSameBootIsRecognized() {
        assertThat(mounts("boot/7", "1", "data")).isPresent().isEqualTo(mounts("boot/7", "1", "data"))
                .isNotIn(
                        mounts("other/7", "1", "data"), mounts("boot/7", "2", "data"),
                        mounts("boot/7", "1", "copy"));
        assertThat(List.of(mounts("", "1", "data"), mounts("boot/7", "", "data")))
                .allMatch(Optional::isEmpty);
    }
}
