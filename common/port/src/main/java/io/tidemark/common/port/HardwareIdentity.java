package io.tidemark.common.port;

import java.util.Collections;
import java.util.List;

/**
 * The ids of the hardware under a directory. They are not stored in its file system, so an image or a snapshot does not
 * take them along, and a reboot does not change them. Each list is sorted, and empty where the system has no such ids.
 *
 * @param disks the serial numbers of the volume's devices, which stay when it is attached to another machine
 * @param networkCards the permanent addresses of the machine's network cards
 */
public record HardwareIdentity(List<String> disks, List<String> networkCards) {
    public static final HardwareIdentity UNKNOWN = new HardwareIdentity(List.of(), List.of());

    public HardwareIdentity {
        disks = disks.stream().sorted().distinct().toList();
        networkCards = networkCards.stream().sorted().distinct().toList();
    }

    /**
     * Returns whether the two have ids of the same kind, but share none. One is enough, since disks are replaced in a
     * machine, and volumes move between machines.
     */
    public boolean differsFrom(HardwareIdentity other) {
        boolean isComparable = (!disks.isEmpty() && !other.disks.isEmpty())
                || (!networkCards.isEmpty() && !other.networkCards.isEmpty());
        return isComparable && Collections.disjoint(disks, other.disks)
                && Collections.disjoint(networkCards, other.networkCards);
    }
}
