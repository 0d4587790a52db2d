package io.tidemark.common.system;

import io.tidemark.common.port.HardwareIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads a {@link HardwareIdentity} from the files of sysfs that every account may read. {@code /etc/machine-id} will not
 * do, since an image takes it along, and only root may read the firmware's id.
 *
 * @param variables those of the process
 */
record LinuxHardware(Path sysfs, Map<String, String> variables) {
    /**
     * The forms of a worldwide name that are unique. The form {@code t10.} may be a name that the user has chosen, and the
     * iSCSI target tgt numbers the volumes of each server from 1.
     */
    private static final Pattern UNIQUE_NAME = Pattern
            .compile("(naa\\.(?!60{16}e)|eui\\.|uuid\\.|nvme\\.).+");

    /** The value of {@code addr_assign_type} for an address that is neither random nor set by software. */
    private static final String PERMANENT = "0";

    /** @param deviceNumber that of a file system, as {@code MAJOR:MINOR} */
    HardwareIdentity of(String deviceNumber) throws IOException {
        Path device = sysfs.resolve("dev/block", deviceNumber);
        return new HardwareIdentity(Files.exists(device) ? disksOf(device) : List.of(),
                isInContainer() ? List.of() : networkCards());
    }

    /** A container that shares its host's network sees those cards, but may get another host at any time. */
    private boolean isInContainer() {
        return variables.containsKey("TIDEMARK_CONTAINER")
                || variables.containsKey("KUBERNETES_SERVICE_HOST");
    }

    /** Follows partitions, LVM, encryption and RAID down to the disks. */
    private static List<String> disksOf(Path link) throws IOException {
        Path real = link.toRealPath();
        Path device = Files.exists(real.resolve("partition")) ? real.resolve("..").normalize() : real;
        List<String> ids = new ArrayList<>();
        for (Path each : entriesOf(device.resolve("slaves")))
            ids.addAll(disksOf(each));
        // A snapshot of LVM is on the same disks as its origin. Its UUID alone will not do, since these disks store it.
        String mapped = read(device.resolve("dm/uuid"));
        if (!mapped.isEmpty())
            ids.addAll(ids.stream().map(each -> each + " " + mapped).toList());
        Stream.of("wwid", "device/wwid").map(each -> read(device.resolve(each)))
                .filter(UNIQUE_NAME.asMatchPredicate()).forEach(ids::add);
        String ofVirtio = read(device.resolve("serial"));
        if (!ofVirtio.isEmpty())
            ids.add(ofVirtio);
        return ids;
    }

    /** Bridges, tunnels and the interfaces of containers have no device. */
    private List<String> networkCards() throws IOException {
        return entriesOf(sysfs.resolve("class/net")).stream()
                .filter(each -> Files.exists(each.resolve("device"))
                        && read(each.resolve("addr_assign_type")).equals(PERMANENT))
                .map(each -> read(each.resolve("address"))).filter(each -> !each.isEmpty()).toList();
    }

    private static List<Path> entriesOf(Path directory) throws IOException {
        if (!Files.isDirectory(directory))
            return List.of();
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        }
    }

    /** A device that lacks an id either has no such file, or fails the read. */
    private static String read(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException absent) {
            return "";
        }
    }
}
