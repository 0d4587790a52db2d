package io.tidemark.testing.system.clients;

/**
 * A record as a client read it.
 *
 * @param timestamp in milliseconds
 * @param content key, value and headers, in the format of the programs' output lines
 */
record ReadRecord(String topic, int partition, long offset, long timestamp, String content)
        implements
            Comparable<ReadRecord> {
    private static final int FIELDS_BEFORE_CONTENT = 4;

    /** Parses a line that a program printed. */
    static ReadRecord of(String line) {
        String[] fields = line.split("\t", FIELDS_BEFORE_CONTENT + 1);
        if (fields.length <= FIELDS_BEFORE_CONTENT)
            throw new AssertionError("not a record: " + line);
        return new ReadRecord(fields[0], Integer.parseInt(fields[1]), Long.parseLong(fields[2]),
                Long.parseLong(fields[3]), fields[FIELDS_BEFORE_CONTENT]);
    }

    /** Compares by topic, partition and offset. */
    @Override
    public int compareTo(ReadRecord other) {
        int byTopic = topic.compareTo(other.topic);
        int byPartition = Integer.compare(partition, other.partition);
        return byTopic != 0 ? byTopic : byPartition != 0 ? byPartition : Long.compare(offset, other.offset);
    }

    /** Abbreviates the content for failure messages. */
    @Override
    public String toString() {
        return "%s-%d at %d (%d ms): %.80s".formatted(topic, partition, offset, timestamp, content);
    }
}
