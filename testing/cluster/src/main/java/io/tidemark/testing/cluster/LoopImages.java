package io.tidemark.testing.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * File systems on loop devices, one for each process, that can stall, fail or lose power, also several at the same
 * moment. They are numbered from 0. Needs root and loop devices, and removes everything afterwards.
 */
public final class LoopImages implements AutoCloseable {
    private static final int DEFAULT_MB = 128;

    /** The type of the file systems, which is ext4 by default. */
    public enum VolumeType {
        /** The kernel writes nothing by itself within five minutes, so everything that was not synced is lost. */
        EXT4("mkfs.ext4 -qF -m 0", "loop,commit=300", 0),
        /** Its smallest size is 300 MiB, of which the journal takes 64. */
        XFS("mkfs.xfs -q", "loop", 300);

        private final String mkfs;
        private final String mountOptions;
        private final int minMegabytes;

        VolumeType(String mkfs, String mountOptions, int minMegabytes) {
            this.mkfs = mkfs;
            this.mountOptions = mountOptions;
            this.minMegabytes = minMegabytes;
        }
    }

    /**
     * A file that is written at the last moment and never synced: its content is missing afterwards, which shows that
     * the power failed. Its name may survive, in a commit of the journal that another file's sync had already asked for.
     */
    private static final String WITNESS = "witness";

    /**
     * Stops all threads of all processes, and then shuts the file systems down without flushing anything, not even
     * their journals. The order matters: a sync that is in progress during the shutdown reports success (Linux 6.18),
     * and a process that still runs could acknowledge it. In a real power failure that is impossible.
     */
    private static final String CUT_POWER = """
            my $count = shift @ARGV;
            my @mounts = splice @ARGV, 0, $count;
            my @roots = map { open my $root, '<', $_ or die $!; $root } @mounts;
            kill 'STOP', $_ for @ARGV;
            for my $pid (@ARGV) {
                for my $task (glob "/proc/$pid/task/*/stat") {
                    while (open my $stat, '<', $task) { last if <$stat> =~ /\\) [TtDZX] / }
                }
            }
            for (@mounts) { open my $witness, '>', "$_/%s" or die $!; print $witness 'written'; close $witness }
            my $flags = pack 'L', 2;
            for (@roots) { ioctl $_, 0x8004587d, $flags or die $! }
            """
            .formatted(WITNESS);

    /** Images in memory: a sync then takes as long as on a fast disk, and not as on a disk within a disk. */
    private static final Path IN_MEMORY = Path.of("/dev/shm");

    /** What must be free in memory for each byte of an image, so that it is never full. */
    private static final int SPARE = 2;

    /** Flushes a file system, and then fails all further operations on it with an I/O error. */
    private static final String FAIL = """
            open my $root, '<', $ARGV[0] or die $!;
            my $flags = pack 'L', 0;
            ioctl $root, 0x8004587d, $flags or die $!
            """;

    /** Formats an image, attaches it without a second page cache, and links {@code $2} to its device. */
    private static final String ATTACH = """
            truncate -s "$3" "$1"
            mkfs.ext4 -qF -m 0 -i 65536 -E lazy_itable_init=1,lazy_journal_init=1,nodiscard "$1"
            device=$(losetup --find --show --direct-io=on "$1")
            ln -s "$device" "$2"
            (($(losetup -nO DIO "$device"))) || { echo "the file system of $1 has no direct I/O"; false; }
            """;

    private final List<Path> images = new ArrayList<>();
    private final List<Path> mountPoints = new ArrayList<>();
    private final Path store;
    private final VolumeType type;

    private LoopImages(Path store, VolumeType type) {
        this.type = type;
        this.store = store;
    }

    private static Path store(Path directory, long bytes) throws IOException {
        boolean fits = Files.isWritable(IN_MEMORY)
                && Files.getFileStore(IN_MEMORY).getUsableSpace() > SPARE * bytes;
        return Files.createTempDirectory(fits ? IN_MEMORY : directory, "loop-images");
    }

    /** Creates and mounts file systems; adds the reason to {@code whyNot} if this machine does not support it. */
    public static LoopImages make(Path directory, int count, List<String> whyNot) throws IOException {
        return make(directory, count, DEFAULT_MB, whyNot);
    }

    /** The same with a size in MiB for each. */
    public static LoopImages make(Path directory, int count, int megabytes, List<String> whyNot)
            throws IOException {
        return make(directory, VolumeType.EXT4, count, megabytes, whyNot);
    }

    /** The same with a type, which may need a larger size. */
    public static LoopImages make(Path directory, VolumeType type, int count, int minMegabytes,
            List<String> whyNot)
            throws IOException {
        int megabytes = Math.max(minMegabytes, type.minMegabytes);
        LoopImages made = new LoopImages(store(directory, ((long) count * megabytes) << 20), type);
        for (int i = 0; i < count && whyNot.isEmpty(); i++) {
            Path image = made.store.resolve("volume-" + i + ".img");
            Path mountPoint = Files.createDirectory(directory.resolve("mnt-" + i));
            made.images.add(image);
            made.mountPoints.add(mountPoint);
            String failure = run("truncate", "-s", megabytes + "M", image.toString());
            if (failure == null)
                failure = run("sh", "-c", type.mkfs + " \"$0\"", image.toString());
            if (failure == null)
                failure = run("perl", "-e", "exit 0");
            if (failure == null)
                failure = SystemCommand.failureOf(made.mount(i));
            if (failure != null)
                whyNot.add(failure);
        }
        return made;
    }

    /**
     * Creates and mounts file systems whose images are on the disk of {@code directory}, and that keep their
     * {@link #device} across restarts. They take only the space that is written, and {@code removal} removes them.
     *
     * @throws IOException if this machine does not support it, with the reason
     */
    public static LoopImages onDisk(Path directory, int count, int gibibytes, Removal removal)
            throws IOException {
        LoopImages made = new LoopImages(Files.createTempDirectory(directory, "loop-images"),
                VolumeType.EXT4);
        for (int i = 0; i < count; i++) {
            made.images.add(made.store.resolve("ext4-" + i + ".img"));
            made.mountPoints.add(Files.createDirectory(directory.resolve("mnt-" + i)));
        }
        removal.add(made.removal());
        for (int i = 0; i < count; i++) {
            SystemCommand.require(List.of("bash", "-euc", ATTACH, "bash", made.images.get(i).toString(),
                    made.deviceLink(i).toString(), gibibytes + "G"));
            SystemCommand.require(made.mount(i));
        }
        return made;
    }

    private Path deviceLink(int index) {
        return store.resolve("device-" + index);
    }

    private List<String> mount(int index) {
        boolean isAttached = Files.exists(deviceLink(index));
        return List.of("mount", "-o", isAttached ? "noatime,noinit_itable" : type.mountOptions,
                (isAttached ? deviceLink(index) : images.get(index)).toString(), directory(index).toString());
    }

    /** Returns the device number, such as "7:0", of a file system that {@link #onDisk} has created. */
    public String device(int index) throws IOException {
        Path name = Files.readSymbolicLink(deviceLink(index)).getFileName();
        return Files.readString(Path.of("/sys/block").resolve(name).resolve("dev")).strip();
    }

    /** Blocks all writes to some file systems at the same moment, as a snapshot does. Returns once they are flushed. */
    public void freeze(List<Integer> indexes) throws IOException {
        String starts = indexes.stream().map(each -> fsfreeze(each, "-f") + " & pids+=($!); ")
                .collect(Collectors.joining());
        SystemCommand.require(List.of("bash", "-ec", starts + "for pid in ${pids[@]}; do wait $pid; done"));
    }

    /** Ends a {@link #freeze}; does nothing to a file system that is not frozen. */
    public void thaw(int index) {
        run("bash", "-c", fsfreeze(index, "-u"));
    }

    /**
     * The command does nothing after an unmount, when it would freeze the machine's own file system instead. The
     * lock makes a thaw wait for a freeze that is still flushing, during which it would have no effect.
     */
    private String fsfreeze(int index, String option) {
        return "(cd '%s' && [[ $(stat -c %%d .) != $(stat -c %%d ..) ]] && flock '%s' fsfreeze %s .)"
                .formatted(directory(index), images.get(index), option);
    }

    /** Returns the commands that thaw all file systems. A process that writes to a frozen one cannot even be killed. */
    public List<String> thawing() {
        return IntStream.range(0, images.size()).mapToObj(each -> fsfreeze(each, "-u")).toList();
    }

    public Path directory(int index) {
        return mountPoints.get(index);
    }

    /** Simulates a power failure of all file systems while the processes write; the caller kills the processes next. */
    public void cutPower(List<Long> pids) {
        cutPower(IntStream.range(0, images.size()).boxed().toList(), pids);
    }

    /** The same for some file systems and the processes that use them. */
    public void cutPower(List<Integer> indexes, List<Long> pids) {
        List<String> command = new ArrayList<>(
                List.of("perl", "-e", CUT_POWER, Integer.toString(indexes.size())));
        indexes.forEach(each -> command.add(directory(each).toString()));
        pids.forEach(each -> command.add(each.toString()));
        SystemCommand.run(command);
    }

    /** Lets all operations on a file system fail with an I/O error from now on; nothing written before is lost. */
    public void fail(int index) {
        SystemCommand.run(List.of("perl", "-e", FAIL, directory(index).toString()));
    }

    /** Mounts all file systems again as after a power failure; no process may have files open in them. */
    public void restart() {
        for (int i = 0; i < images.size(); i++)
            restart(i);
    }

    /** Mounts a file system again after it has failed or lost power; no process may have files open in it. */
    public void restart(int index) {
        String mountPoint = directory(index).toString();
        SystemCommand.run(List.of("umount", mountPoint));
        SystemCommand.run(mount(index));
        Path witness = directory(index).resolve(WITNESS);
        try {
            if (Files.exists(witness) && Files.size(witness) > 0)
                throw new AssertionError("Unsynced data was not lost in " + mountPoint);
            Files.deleteIfExists(witness);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the commands that remove everything, for a shell that outlives this process. */
    public List<String> removal() {
        List<String> commands = new ArrayList<>(thawing());
        mountPoints.forEach(each -> commands.add("umount '" + each + "' || umount -l '" + each + "'"));
        images.forEach(each -> commands.add("losetup -nO NAME -j '" + each + "' | xargs -r losetup -d"));
        commands.add("rm -r '" + store + "'");
        return commands;
    }

    private static @Nullable String run(String... command) {
        return SystemCommand.failureOf(List.of(command));
    }

    @Override
    public void close() throws IOException {
        IntStream.range(0, images.size()).forEach(this::thaw);
        for (Path mountPoint : mountPoints) {
            if (run("mountpoint", "-q", mountPoint.toString()) == null
                    && run("umount", mountPoint.toString()) != null)
                SystemCommand.run(List.of("umount", "-l", mountPoint.toString()));
        }
        for (Path image : images)
            Files.deleteIfExists(image);
        Files.delete(store);
    }
}
