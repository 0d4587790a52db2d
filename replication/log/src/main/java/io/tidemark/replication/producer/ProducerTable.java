package io.tidemark.replication.producer;

import com.carrotsearch.hppc.BitMixer;
import com.carrotsearch.hppc.sorting.IndirectSort;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Producer states by producer id, without an object for each: rows in the order of their arrival, and a hash index of
 * row numbers. A map of a library would store each id a second time, and add a third to the size. Producers are only
 * removed in bulk, by building a table {@link #without} them. Used by one thread at a time.
 */
public final class ProducerTable {
    /** The objects of a table, and the headers of its arrays. */
    private static final int OVERHEAD_BYTES = 304;

    private static final int[] NO_INDEX = {};

    private final ProducerRows rows;
    private final int era;

    /** The only view that changes rows. It is reused, so that an append allocates nothing. */
    private final ProducerState cursor;

    /** Row numbers plus one, with linear probing; at most half full. Built by the first lookup. */
    private int[] slots = NO_INDEX;

    /** How many of the rows are idempotency keys. */
    private int keyCount;

    ProducerTable(int era) {
        this(new ProducerRows(), era);
    }

    private ProducerTable(ProducerRows rows, int era) {
        this.era = era;
        this.rows = rows;
        this.cursor = new ProducerState(rows);
    }

    /** The era of the cluster that has issued these producer ids. */
    int era() {
        return era;
    }

    int size() {
        return rows.producers().count();
    }

    int keyCount() {
        return keyCount;
    }

    long sizeInBytes() {
        return OVERHEAD_BYTES + rows.sizeInBytes() + (long) slots.length * Integer.BYTES;
    }

    /** Returns a producer's state, which is valid until the next call of this table; null if there is none. */
    public @Nullable ProducerState seek(long producerId) {
        return cursor.isOf(producerId) ? cursor : find(producerId);
    }

    private @Nullable ProducerState find(long producerId) {
        if (slots.length == 0)
            buildIndex();
        int row = slots[slotOf(producerId)] - 1;
        return row < 0 ? null : cursor.moveTo(row);
    }

    /** Adds a producer that {@link #seek} has not found, and returns its state as that does. */
    ProducerState add(long producerId) {
        int row = cursor.moveToNew(producerId);
        if (DerivedProducerIds.isKey(producerId))
            keyCount++;
        if (2 * size() > slots.length)
            buildIndex();
        else
            slots[slotOf(producerId)] = row + 1;
        return cursor;
    }

    /** Returns the slot that has a producer, or the empty one that it would get. */
    private int slotOf(long producerId) {
        int mask = slots.length - 1;
        int slot = BitMixer.mixPhi(producerId) & mask;
        while (slots[slot] != 0 && rows.producerId(slots[slot] - 1) != producerId)
            slot = (slot + 1) & mask;
        return slot;
    }

    private void buildIndex() {
        slots = new int[Math.max(2, Integer.highestOneBit(Math.max(0, 4 * size() - 1)))];
        for (int row = 0; row < size(); row++)
            slots[slotOf(rows.producerId(row))] = row + 1;
    }

    /** Passes all states to {@code visitor}, in the order of their arrival. Each is valid during that call. */
    void scan(Consumer<ProducerState> visitor) {
        for (int row = 0; row < size(); row++)
            visitor.accept(cursor.moveTo(row));
    }

    int sum(ToIntFunction<ProducerState> value) {
        int sum = 0;
        for (int row = 0; row < size(); row++)
            sum += value.applyAsInt(cursor.moveTo(row));
        return sum;
    }

    long highestProducerId() {
        long highest = -1;
        for (int row = 0; row < size(); row++) {
            if (!DerivedProducerIds.isDerived(rows.producerId(row)))
                highest = Math.max(highest, rows.producerId(row));
        }
        return highest;
    }

    /** As {@link #scan}, in ascending order of the producer ids. */
    void scanById(Consumer<ProducerState> visitor) {
        for (int row : IndirectSort.mergesort(0, size(),
                (a, b) -> Long.compare(rows.producerId(a), rows.producerId(b))))
            visitor.accept(cursor.moveTo(row));
    }

    /** Returns a new table with the other producers. */
    ProducerTable without(Predicate<ProducerState> isRemoved) {
        return without(isRemoved, era);
    }

    /** Returns a table of another era, with only the producers that have an open transaction. */
    ProducerTable inEra(int nextEra) {
        return without(state -> !state.hasOpenTransaction(), nextEra);
    }

    private ProducerTable without(Predicate<ProducerState> isRemoved, int newEra) {
        ProducerTable rest = new ProducerTable(newEra);
        scan(state -> {
            if (!isRemoved.test(state))
                state.copyTo(rest.rows);
        });
        rest.keyCount = rest.sum(state -> DerivedProducerIds.isKey(state.producerId()) ? 1 : 0);
        rest.buildIndex();
        return rest;
    }

    /** Returns a copy that another thread may use. It shares the memory of all rows that do not change. */
    ProducerTable copy() {
        ProducerTable copy = new ProducerTable(rows.copy(), era);
        copy.keyCount = keyCount;
        return copy;
    }
}
