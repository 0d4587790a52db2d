package io.tidemark.common.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.common.disk.BallastDisk;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.FileIdentity;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OsDiskTest {
    @TempDir
    Path directory;

    @Test
    void anotherProcessIsKeptOutEvenAfterThisOneTriedTwice() throws Exception {
        Path lockFile = directory.resolve(".lock");
        try (Disk.Lock lock = OsDisk.INSTANCE.tryLock(lockFile)) {
            assertThat(lock).isNotNull();
            assertThat(OsDisk.INSTANCE.tryLock(lockFile)).isNull();
            assertThat(anotherProcessGets(lockFile)).isFalse();
        }
        assertThat(anotherProcessGets(lockFile)).isTrue();
    }

    @Test
    void aFileKeepsItsIdentityWhenItIsRenamedOrReachedByALinkButACopyHasAnother() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));
        OsDisk.INSTANCE.setModifiedMs(file, 1_000);
        FileIdentity identity = OsDisk.INSTANCE.identity(file);
        Path copy = Files.copy(file, directory.resolve("copy"), StandardCopyOption.COPY_ATTRIBUTES);
        OsDisk.INSTANCE.rename(file, directory.resolve("renamed"));
        Path link = Files.createSymbolicLink(directory.resolve("link"), directory);
        assertThat(OsDisk.INSTANCE.identity(link.resolve("renamed"))).isEqualTo(identity);
        assertThat(OsDisk.INSTANCE.identity(copy)).isNotEqualTo(identity);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void pagesThatWereWrittenBackCanBeEvictedAndAreCachedAgainByARead() throws IOException {
        assumeTrue(Set.of("ext4", "xfs").contains(Files.getFileStore(directory).type()));
        int half = 4 << 20;
        try (DiskFile file = new BallastDisk(OsDisk.INSTANCE).open(directory.resolve("file"),
                Disk.Mode.APPEND)) {
            file.append(ByteBuffer.allocate(2 * half));
            assertThat(file.cachedBytes(7, half)).isEqualTo(half);
            file.writeBack(half, half);
            file.evict(half, half);
            assertThat(file.cachedBytes(7, half)).isEqualTo(half - 7);
            file.disableReadAhead();
            file.read(ByteBuffer.allocate(1 << 16), half);
            assertThat(file.cachedBytes(half, half)).isEqualTo(1 << 16);
            assertThat(Path.of("/proc/self/maps")).content().contains(directory.toString());
            file.cachedBytes(257L << 30, 1);
            assertThat(Path.of("/proc/self/maps")).as("beyond the limit").content()
                    .doesNotContain(directory.toString());
            file.cachedBytes(0, 1);
        }
        assertThat(Path.of("/proc/self/maps")).content().doesNotContain(directory.toString());
    }

    @Test
    void readsPastThePageCacheGiveTheSameBytes() throws IOException {
        Path file = directory.resolve("file");
        byte[] content = new byte[3_000_001];
        new Random(1).nextBytes(content);
        try (DiskFile written = OsDisk.INSTANCE.open(file, Disk.Mode.APPEND)) {
            written.append(ByteBuffer.wrap(content));
        }
        try (DiskFile read = OsDisk.INSTANCE.openUncached(file)) {
            for (int at : new int[] {0, 1, 4095, 4096, 1_234_567, 2_999_990, 3_000_001}) {
                for (int bytes : new int[] {1, 61, 4096, 2_000_000}) {
                    ByteBuffer target = ByteBuffer.allocate(bytes);
                    assertThat(read.read(target, at)).isEqualTo(Math.min(bytes, content.length - at));
                    assertThat(Arrays.copyOf(target.array(), target.position()))
                            .isEqualTo(Arrays.copyOfRange(content, at, at + target.position()));
                }
            }
        }
    }

    @Test
    void appendsPastThePageCacheMayHaveAnySize() throws IOException {
        Path file = directory.resolve("file");
        int[] sizes = {0, 1, 4_094, 1, 4_096, 7, 3_000_000, 5};
        byte[] content = new byte[Arrays.stream(sizes).sum()];
        new Random(1).nextBytes(content);
        try (DiskFile written = OsDisk.INSTANCE.createUncached(file)) {
            for (int size : sizes)
                written.append(ByteBuffer.wrap(content, (int) written.size(), size));
            ByteBuffer read = ByteBuffer.allocate(content.length);
            written.read(read, 0);
            assertThat(read.array()).isEqualTo(content);
        }
        assertThat(Files.readAllBytes(file)).isEqualTo(content);
    }

    @Test
    void anOverwriteChangesOnlyItsBytesAndNotThePlaceOfTheNextAppend() throws IOException {
        Path file = directory.resolve("file");
        try (DiskFile written = OsDisk.INSTANCE.open(file, Disk.Mode.APPEND)) {
            written.append(ByteBuffer.wrap("0123456789".getBytes(StandardCharsets.UTF_8)));
            written.overwrite(ByteBuffer.wrap("abc".getBytes(StandardCharsets.UTF_8)), 4);
            written.append(ByteBuffer.wrap("!".getBytes(StandardCharsets.UTF_8)));
        }
        assertThat(file).hasContent("0123abc789!");
    }

    private static boolean anotherProcessGets(Path lockFile)
            throws IOException, InterruptedException, URISyntaxException {
        Path classes = Path.of(LockProbe.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        Process probe = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xshare:auto", "-cp", classes.toString(), LockProbe.class.getName(), lockFile.toString())
                .inheritIO()
                .start();
        assertThat(probe.waitFor(30, TimeUnit.SECONDS)).isTrue();
        assertThat(probe.exitValue()).isIn(0, 1);
        return probe.exitValue() == 0;
    }

    @Test
    void otherAccountsGetNoPermissionForNewFiles() throws IOException {
        OsDisk.INSTANCE.open(directory.resolve("segment"), Disk.Mode.APPEND).close();
        OsDisk.INSTANCE.createUncached(directory.resolve("object")).close();

        assertThat(mode(directory.resolve("segment"))).endsWith("0");
        assertThat(mode(directory.resolve("object"))).endsWith("0");
    }

    @ParameterizedTest
    @CsvSource({"755,750", "2775,2770", "700,700", "1777,1777"})
    void aDirectoryIsClosedToOthersUnlessTheyMayWriteToIt(String before, String after) throws IOException {
        Files.setAttribute(directory, "unix:mode", Integer.parseInt(before, 8));

        OsDisk.INSTANCE.closeToOthers(directory);

        assertThat(mode(directory)).isEqualTo(after);
    }

    private static String mode(Path path) throws IOException {
        return Integer.toOctalString((Integer) Files.getAttribute(path, "unix:mode") & 07777);
    }

    @Test
    void inASharedDirectoryTheEntriesAreClosedButNotWhatLinksPointAt(@TempDir Path elsewhere)
            throws IOException {
        Files.setAttribute(directory, "unix:mode", 0777);
        Path partition = Files.setAttribute(Files.createDirectory(directory.resolve("orders-0")), "unix:mode",
                02777);
        Path file = Files.setAttribute(Files.createFile(directory.resolve("journal")), "unix:mode", 0644);
        Files.createSymbolicLink(directory.resolve("link"), Files.setAttribute(elsewhere, "unix:mode", 0755));

        OsDisk.INSTANCE.closeToOthers(directory);

        assertThat(List.of(mode(directory), mode(partition), mode(file), mode(elsewhere)))
                .containsExactly("777", "2770", "640", "755");
    }

    @Test
    void theOtherFilesInADirectoryLikeTmpKeepTheirModes() throws IOException {
        Files.setAttribute(directory, "unix:mode", 01777);
        Path file = Files.setAttribute(Files.createFile(directory.resolve("notes")), "unix:mode", 0644);

        OsDisk.INSTANCE.closeToOthers(directory);

        assertThat(mode(file)).isEqualTo("644");
    }
}
