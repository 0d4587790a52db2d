package io.tidemark.common.metadata.image;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An ordered list of distinct broker ids, such as a partition's replicas with the preferred leader first. None is
 * negative. Immutable.
 */
public final class BrokerIds {
    public static final BrokerIds NONE = new BrokerIds(new int[0]);

    private final int[] ids;

    /** Created on the first call of {@link #toList}; concurrent calls may each create one. */
    private @Nullable List<Integer> list;

    private BrokerIds(int[] ids) {
        this.ids = ids;
    }

    /**
     * These ids, in this order.
     *
     * @throws IllegalArgumentException if an id is negative or duplicate
     */
    public static BrokerIds of(int... ids) {
        return ids.length == 0 ? NONE : checked(ids.clone());
    }

    /**
     * These ids, in this order.
     *
     * @throws IllegalArgumentException if an id is negative or duplicate
     */
    public static BrokerIds copyOf(List<Integer> ids) {
        return ids.isEmpty() ? NONE : of(ids.size(), ids::get);
    }

    /** Creates a list of {@code size} ids, at least one, that are read from {@code element}. */
    static BrokerIds of(int size, IntUnaryOperator element) {
        int[] ids = new int[size];
        for (int i = 0; i < size; i++)
            ids[i] = element.applyAsInt(i);
        return checked(ids);
    }

    private static BrokerIds checked(int[] ids) {
        for (int i = 0; i < ids.length; i++) {
            if (ids[i] < 0)
                throw new IllegalArgumentException("broker id " + ids[i] + " is negative");
            for (int j = 0; j < i; j++) {
                if (ids[j] == ids[i])
                    throw new IllegalArgumentException(
                            "broker " + ids[i] + " appears twice in " + Arrays.toString(ids));
            }
        }
        return new BrokerIds(ids);
    }

    public int size() {
        return ids.length;
    }

    public boolean isEmpty() {
        return ids.length == 0;
    }

    public int get(int index) {
        return ids[index];
    }

    /** The index of a broker, or -1. */
    public int indexOf(int brokerId) {
        for (int i = 0; i < ids.length; i++) {
            if (ids[i] == brokerId)
                return i;
        }
        return -1;
    }

    public boolean contains(int brokerId) {
        return indexOf(brokerId) >= 0;
    }

    public boolean containsAll(BrokerIds others) {
        for (int id : others.ids) {
            if (!contains(id))
                return false;
        }
        return true;
    }

    public boolean containsAny(BrokerIds others) {
        for (int id : others.ids) {
            if (contains(id))
                return true;
        }
        return false;
    }

    /** These ids with {@code brokerId} at the end, unless they contain it. */
    public BrokerIds plus(int brokerId) {
        if (contains(brokerId))
            return this;
        int[] more = Arrays.copyOf(ids, ids.length + 1);
        more[ids.length] = brokerId;
        return checked(more);
    }

    /** These ids without {@code brokerId}. */
    public BrokerIds minus(int brokerId) {
        int index = indexOf(brokerId);
        if (index < 0)
            return this;
        if (ids.length == 1)
            return NONE;
        int[] fewer = new int[ids.length - 1];
        System.arraycopy(ids, 0, fewer, 0, index);
        System.arraycopy(ids, index + 1, fewer, index, fewer.length - index);
        return new BrokerIds(fewer);
    }

    public IntStream stream() {
        return Arrays.stream(ids);
    }

    public int[] toArray() {
        return ids.clone();
    }

    /** An unmodifiable list, cached because Metadata responses contain the lists of thousands of partitions. */
    public List<Integer> toList() {
        List<Integer> known = list;
        if (known == null) {
            known = stream().boxed().toList();
            list = known;
        }
        return known;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof BrokerIds that && Arrays.equals(ids, that.ids);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(ids);
    }

    /** As in Kafka's tools: {@code [1, 2, 3]}. */
    @Override
    public String toString() {
        return Arrays.toString(ids);
    }
}
