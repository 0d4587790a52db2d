package io.tidemark.common.metadata.image;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntToLongFunction;
import org.apache.kafka.common.Uuid;

/**
 * The log directory of each replica of a partition, in the order of its replicas; {@link Uuid#ZERO_UUID} where it is
 * unknown. Immutable.
 */
public final class ReplicaDirectories {
    public static final ReplicaDirectories UNKNOWN = new ReplicaDirectories(new long[0]);

    /**
     * Marks a replica that has lost its data, until it is in sync again; it is elected only where no other replica is
     * left. Has the value of Kafka's {@code DirectoryId.LOST}.
     */
    public static final Uuid LOST = new Uuid(0, 1);

    /**
     * Marks a replica with damaged batches below the high watermark, until they are repaired. It stays in the ISR, but
     * leads only while no other member of the ISR may. The last one of the ids that Kafka reserves.
     */
    public static final Uuid DAMAGED = new Uuid(0, 99);

    /**
     * Marks a replica on a disk without room for new records. It leads only while no other member of the ISR has room.
     */
    public static final Uuid FULL = new Uuid(0, 98);

    /**
     * Replaces {@link #FULL} when there is room again, but so little that leadership would soon move away once more: the
     * replica leads only while the others have none.
     */
    public static final Uuid REFILLING = new Uuid(0, 97);

    /**
     * Ends {@link #FULL} and {@link #REFILLING}. Only reported, never recorded: the directory becomes unknown again, since
     * recording it would cost memory for each replica on a disk that was full once.
     */
    public static final Uuid UNMARKED = new Uuid(0, 96);

    /** Two numbers for each replica: the halves of its directory's id. */
    private final long[] halves;

    private ReplicaDirectories(long[] halves) {
        this.halves = halves;
    }

    public static ReplicaDirectories of(List<Uuid> ids) {
        long[] halves = new long[2 * ids.size()];
        for (int i = 0; i < ids.size(); i++) {
            halves[2 * i] = ids.get(i).getMostSignificantBits();
            halves[2 * i + 1] = ids.get(i).getLeastSignificantBits();
        }
        return halves.length == 0 ? UNKNOWN : new ReplicaDirectories(halves);
    }

    /** Reads the form that records use: the two halves of each id in turn. {@code size} is not 0. */
    static ReplicaDirectories ofHalves(int size, IntToLongFunction element) {
        if (size % 2 != 0)
            throw new IllegalArgumentException("the list of directories ends with half an id");
        long[] halves = new long[size];
        for (int i = 0; i < size; i++)
            halves[i] = element.applyAsLong(i);
        return new ReplicaDirectories(halves);
    }

    /** Whether an id says how much room a replica's disk has. */
    public static boolean isRoomMark(Uuid directory) {
        return directory.equals(FULL) || directory.equals(REFILLING);
    }

    /** Whether an id stands for a condition of a replica whose log directory is online. */
    public static boolean isMark(Uuid directory) {
        return directory.equals(DAMAGED) || isRoomMark(directory);
    }

    public boolean isUnknown() {
        return halves.length == 0;
    }

    /** The number of replicas; 0 where no directory is known. */
    public int size() {
        return halves.length / 2;
    }

    /** The directory of the replica at this index; the zero id where it is unknown. */
    public Uuid get(int index) {
        return isUnknown() ? Uuid.ZERO_UUID : new Uuid(halves[2 * index], halves[2 * index + 1]);
    }

    long half(int index) {
        return halves[index];
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ReplicaDirectories that && Arrays.equals(halves, that.halves);
    }

    /** Mixes better than {@link Arrays#hashCode}, which collides for ids with equal halves. */
    @Override
    public int hashCode() {
        long hash = halves.length;
        for (long half : halves)
            hash = (hash ^ half) * 0x9E3779B97F4A7C15L + (hash >>> 29);
        return (int) (hash >>> 32);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("[");
        for (int i = 0; i < size(); i++)
            text.append(i == 0 ? "" : ", ").append(describe(get(i)));
        return text.append(']').toString();
    }

    /** Returns the id of a log directory, or the name of a reserved one. */
    public static String describe(Uuid directory) {
        if (directory.equals(LOST))
            return "lost";
        if (isRoomMark(directory))
            return directory.equals(FULL) ? "full" : "little room";
        return directory.equals(DAMAGED) ? "damaged" : directory.toString();
    }
}
