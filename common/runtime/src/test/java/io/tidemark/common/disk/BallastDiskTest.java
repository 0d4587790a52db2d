package io.tidemark.common.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.Disk.Mode;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.ForwardingDisk;
import io.tidemark.sim.DiskOperation;
import io.tidemark.sim.SimulatedDisk;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BallastDiskTest {
    private static final Path DATA = Path.of("/data");
    private static final Path BALLAST = DATA.resolve(BallastDisk.FILE_NAME);
    private static final Path FILE = DATA.resolve("file");
    private static final int BALLAST_BYTES = 1_000;
    private static final int CAPACITY = 2_500;

    private final SimulatedDisk below = new SimulatedDisk(1);
    private final BallastDisk disk = new BallastDisk(below);

    @BeforeEach
    void load() throws IOException {
        below.createDirectories(DATA);
        below.faults().limitBytes(DATA, CAPACITY);
        assertThat(disk.load(DATA, BALLAST_BYTES)).isTrue();
        assertThat(disk.load(DATA, BALLAST_BYTES)).as("it exists").isFalse();
    }

    private static ByteBuffer[] numbers(int count) {
        ByteBuffer[] buffers = new ByteBuffer[count];
        for (int i = 0; i < count; i++) buffers[i] = ByteBuffer.allocate(500).putInt(0, i);
        return buffers;
    }

    @Test
    void aWriteIsCompletedInTheSpaceOfTheBallast() throws IOException {
        try (DiskFile file = disk.open(FILE, Mode.APPEND)) {
            file.append(numbers(5), 0, 5);
            assertThat(file.size()).isEqualTo(CAPACITY);
            ByteBuffer content = ByteBuffer.allocate(CAPACITY);
            file.read(content, 0);
            for (int i = 0; i < 5; i++) assertThat(content.getInt(500 * i)).isEqualTo(i);
            assertThat(below.exists(BALLAST)).isFalse();
            assertThatThrownBy(() -> file.append(ByteBuffer.allocate(1)))
                    .hasMessageContaining("No space left on device");
        }
    }

    @Test
    void bytesInTheMiddleAreOverwrittenToTheEnd() throws IOException {
        try (DiskFile file = disk.open(FILE, Mode.APPEND)) {
            file.append(ByteBuffer.allocate(1_000));
            ByteBuffer source = ByteBuffer.allocate(1_500).putInt(1_496, 7);
            file.overwrite(source, 900);
            ByteBuffer last = ByteBuffer.allocate(4);
            file.read(last, 2_396);
            assertThat(last.getInt(0)).isEqualTo(7);
        }
    }

    @Test
    void aProcessCanStartOnAFullDisk() throws IOException {
        try (DiskFile other = below.open(DATA.resolve("other"), Mode.APPEND)) {
            other.append(ByteBuffer.allocate(CAPACITY - BALLAST_BYTES));
        }
        BallastDisk next = new BallastDisk(below);
        next.use(DATA);
        try (DiskFile file = next.open(FILE, Mode.APPEND)) {
            file.append(ByteBuffer.allocate(10));
        }
        assertThat(below.size(FILE)).isEqualTo(10);
    }

    /** Another thread deletes segments between the failed write and the look at the free space. */
    @Test
    void aWriteIsCompletedInSpaceThatBecameFreeAfterItFailed() throws IOException {
        BallastDisk racing = new BallastDisk((Disk) Proxy.newProxyInstance(Disk.class.getClassLoader(),
                new Class<?>[] {Disk.class}, (_, method, arguments) -> {
                    if (method.getName().equals("usableBytes"))
                        below.faults().limitBytes(DATA, 1 << 20);
                    return method.invoke(below, arguments);
                }));
        racing.use(DATA);
        try (DiskFile file = racing.open(FILE, Mode.APPEND)) {
            file.append(numbers(5), 0, 5);
        }
        assertThat(below.size(FILE)).isEqualTo(CAPACITY);
        assertThat(below.exists(BALLAST)).isTrue();
    }

    @Test
    void aFailureWithoutAFullDiskKeepsTheBallast() throws IOException {
        below.faults().limitBytes(DATA, 1 << 20);
        try (DiskFile file = disk.open(FILE, Mode.APPEND)) {
            below.faults().failNext(DiskOperation.WRITE, FILE);
            assertThatThrownBy(() -> file.append(ByteBuffer.allocate(10))).isInstanceOf(IOException.class);
        }
        assertThat(below.exists(BALLAST)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"No space left on device", "Disk quota exceeded"})
    void aDirectoryThatKeepsRefusingLosesItsBallastWhateverSpaceItReports(String error) throws IOException {
        Path other = Path.of("/other");
        below.createDirectories(other);
        below.faults().limitBytes(DATA, 1 << 30);
        BallastDisk refusing = new BallastDisk(new ForwardingDisk(below) {
            @Override
            public void createDirectories(Path directory) throws IOException {
                if (exists(BALLAST))
                    throw new IOException(error);
                super.createDirectories(directory);
            }
        });
        refusing.use(DATA);
        refusing.load(other, BALLAST_BYTES);

        refusing.createDirectories(DATA.resolve("orders-0"));

        assertThat(below.exists(BALLAST)).isFalse();
        assertThat(below.exists(other.resolve(BallastDisk.FILE_NAME))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {2 << 20, 4 << 20})
    void aWriteIsAlsoCompletedAfterAnotherProgramHasTakenTheFreedSpace(int ballastBytes) throws IOException {
        below.faults().limitBytes(DATA, 6 << 20);
        disk.load(DATA, ballastBytes);
        try (DiskFile other = below.open(DATA.resolve("other"), Mode.APPEND);
                DiskFile file = disk.open(FILE, Mode.APPEND)) {
            for (int i = 0; i < 2; i++) {
                other.append(ByteBuffer.allocate((int) below.usableBytes(DATA)));
                file.append(ByteBuffer.allocate(10));
            }
            assertThat(file.size()).isEqualTo(20);
        }
    }
}
