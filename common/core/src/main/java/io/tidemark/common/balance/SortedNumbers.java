package io.tidemark.common.balance;

import java.util.Arrays;

/** A set of ints in ascending order that can be read by position. */
final class SortedNumbers {
    private int[] numbers = new int[16];
    private int size;

    int size() {
        return size;
    }

    int get(int position) {
        return numbers[position];
    }

    /** The position of the first number that is not smaller; the size if there is none. */
    int position(int number) {
        int found = Arrays.binarySearch(numbers, 0, size, number);
        return found < 0 ? -found - 1 : found;
    }

    void add(int number) {
        int position = position(number);
        if (size == numbers.length)
            numbers = Arrays.copyOf(numbers, 2 * size);
        System.arraycopy(numbers, position, numbers, position + 1, size - position);
        numbers[position] = number;
        size++;
    }

    void remove(int number) {
        int position = position(number);
        size--;
        System.arraycopy(numbers, position + 1, numbers, position, size - position);
    }
}
