package io.tidemark.testing.cluster.flood;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What some writers send. The key of a record is the flood's id and the record's number, as two 32-bit integers.
 *
 * @param id distinguishes the floods of one topic
 * @param writers the number of producers, each with its own connections
 * @param records the most records of all writers together
 * @param window the most records of one writer without an answer, or {@link #UNLIMITED}
 * @param duration the time after which no further record is sent
 */
public record Flood(String topic, int id, int writers, int recordBytes, int records, int window,
        Duration duration) {
    /** The window of writers that wait only when their library's buffer is full. */
    public static final int UNLIMITED = Integer.MAX_VALUE;

    /** Returns the line that makes a program send this flood. */
    String line() {
        return Stream.of(topic, id, writers, recordBytes, records, window, duration.toMillis())
                .map(String::valueOf).collect(Collectors.joining(" "));
    }

    static Flood parse(String line) {
        String[] words = line.split(" ");
        int[] numbers = Stream.of(words).skip(1).mapToInt(Integer::parseInt).toArray();
        return new Flood(words[0], numbers[0], numbers[1], numbers[2], numbers[3], numbers[4],
                Duration.ofMillis(numbers[5]));
    }

    public byte[] key(int number) {
        return ByteBuffer.allocate(2 * Integer.BYTES).putInt(id).putInt(number).array();
    }

    public double megabytes(long count) {
        return count * recordBytes / 1e6;
    }
}
