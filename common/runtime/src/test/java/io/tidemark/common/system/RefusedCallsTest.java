package io.tidemark.common.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The disk in a sandbox that refuses a system call. */
@EnabledOnOs(value = OS.LINUX, architectures = {"amd64", "aarch64"})
class RefusedCallsTest {
    private static final int EPERM = 1;
    private static final int EIO = 5;
    private static final int EACCES = 13;
    private static final int ENOSYS = 38;

    private final Disk disk = OsDisk.INSTANCE;

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(ints = {EPERM, EACCES, ENOSYS})
    void pagesCountAsCached(int errno) throws Exception {
        try (DiskFile file = disk.open(directory.resolve("file"), Disk.Mode.APPEND)) {
            file.append(ByteBuffer.allocate(100));
            assertThat(FilteredCall.MINCORE.returning(errno, () -> file.cachedBytes(10, 90))).isEqualTo(90);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {EPERM, EACCES, ENOSYS})
    void namesCountAsCached(int errno) throws Exception {
        assertThat(FilteredCall.OPENAT2.returning(errno, () -> disk.isNameCached(directory))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {EPERM, EACCES, ENOSYS})
    void aRefusedSyncIsNoFailureOfTheDisk(int errno) throws Exception {
        assertThat(FilteredCall.SYNCFS.returning(errno, () -> disk.syncFileSystem(directory))).isFalse();
        assertThat(FilteredCall.SYNC_FILE_RANGE.returning(errno, this::writeBack)).isTrue();
    }

    @Test
    void aFailedSyncIsOne() {
        assertThatThrownBy(() -> FilteredCall.SYNCFS.returning(EIO, () -> disk.syncFileSystem(directory)))
                .hasCauseInstanceOf(IOException.class);
        assertThatThrownBy(() -> FilteredCall.SYNC_FILE_RANGE.returning(EIO, this::writeBack))
                .hasCauseInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @EnumSource
    void theProbeReportsARefusedCallOnce(FilteredCall call) throws Exception {
        assertThat(call.returning(EPERM, this::probe)).filteredOn(each -> each.startsWith(label(call)))
                .singleElement().asString().contains("is not available, so ");
        assertThat(directory).isEmptyDirectory();
    }

    @ParameterizedTest
    @EnumSource(names = {"MINCORE", "SYNC_FILE_RANGE", "POSIX_FADVISE"})
    void theProbeReportsACallThatDoesNothingOnce(FilteredCall call) throws Exception {
        assumeTrue(Set.of("ext4", "xfs").contains(Files.getFileStore(directory).type()));
        assertThat(probe()).noneMatch(each -> each.startsWith(label(call)));
        assertThat(call.returning(0, this::probe)).filteredOn(each -> each.startsWith(label(call)))
                .singleElement().asString().contains("has no effect in", directory.toString());
    }

    private List<String> probe() {
        return NativeCallProbe.warnings(List.of(directory, directory.resolve("missing"), directory));
    }

    private static String label(FilteredCall call) {
        return call.name().toLowerCase(Locale.ROOT);
    }

    private boolean writeBack() throws IOException {
        try (DiskFile file = disk.open(directory.resolve("file"), Disk.Mode.APPEND)) {
            file.writeBack(0, 1);
            return true;
        }
    }
}
