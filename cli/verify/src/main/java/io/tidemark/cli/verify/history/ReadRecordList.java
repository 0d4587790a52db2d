package io.tidemark.cli.verify.history;

import io.tidemark.cli.verify.history.OperationStep.ReadRecordValue;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * Records in the order in which they were read. Needs 16 bytes for each, as one operation may read a whole partition.
 */
public final class ReadRecordList extends AbstractList<ReadRecordValue> implements RandomAccess {
    private static final int FIRST_CAPACITY = 16;

    private long[] offsetsAndValues = new long[FIRST_CAPACITY];
    private int size;

    public void add(long offset, long value) {
        if (2 * size == offsetsAndValues.length)
            offsetsAndValues = Arrays.copyOf(offsetsAndValues,
                    Math.multiplyExact(2, offsetsAndValues.length));
        offsetsAndValues[2 * size] = offset;
        offsetsAndValues[2 * size + 1] = value;
        size++;
    }

    @Override
    public ReadRecordValue get(int index) {
        Objects.checkIndex(index, size);
        return new ReadRecordValue(offsetsAndValues[2 * index], offsetsAndValues[2 * index + 1]);
    }

    @Override
    public int size() {
        return size;
    }
}
