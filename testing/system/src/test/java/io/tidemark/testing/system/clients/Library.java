package io.tidemark.testing.system.clients;

import java.util.EnumSet;
import java.util.Set;

/** The tested clients. */
enum Library {
    /** Kafka's own client, of the release that Tidemark is built with. */
    KAFKA_CLIENTS_4_4("kafka-clients-4.4"),
    /** Kafka's own client, of the last release that supported ZooKeeper. */
    KAFKA_CLIENTS_3_9("kafka-clients-3.9"),
    /** Kafka's own client, of the oldest supported release. */
    KAFKA_CLIENTS_2_8("kafka-clients-2.8"), //
    KCAT("kcat"), //
    KAFKAJS("kafkajs"), //
    PLATFORMATIC("platformatic-kafka"), //
    PYTHON_KAFKA("python3-kafka"), //
    PYTHON_CONFLUENT("python3-confluent-kafka"), //
    AIOKAFKA("aiokafka"), //
    SARAMA("sarama"), //
    KAFKA_GO("kafka-go");

    /** The clients that compress with snappy in blocks with a header (xerial's framing). */
    private static final Set<Library> FRAMES_SNAPPY = EnumSet.of(KAFKA_CLIENTS_4_4, KAFKA_CLIENTS_3_9,
            KAFKA_CLIENTS_2_8, PYTHON_KAFKA, AIOKAFKA, SARAMA, KAFKA_GO);

    private final String label;

    Library(String label) {
        this.label = label;
    }

    /**
     * Whether this client can read another one's records if both have the codec: one of them cannot read framed snappy.
     */
    boolean understands(Library writer, String codec) {
        return this != PLATFORMATIC || !codec.equals("snappy") || !FRAMES_SNAPPY.contains(writer);
    }

    /**
     * Returns how many records a member may commit in a rebalance and then read again, because it has fetched the
     * committed offsets before. One client does so with all records that it has buffered. kafka-go sends the commit that
     * the application is waiting for only in the next generation.
     */
    int maxReadAgainInARebalance() {
        return this == PLATFORMATIC ? Integer.MAX_VALUE : this == KAFKA_GO ? 1 : 0;
    }

    /**
     * Whether this client has a way to log in. Debian 12 has a librdkafka that fails with SCRAM, also at Apache Kafka
     * 4.4, and gets its access tokens from the program, which kcat does not do.
     */
    boolean logsInBy(LoginMethod method) {
        return switch (this) {
            case KCAT -> !method.isScram() && method != LoginMethod.OAUTHBEARER;
            case PYTHON_CONFLUENT -> !method.isScram();
            case KAFKA_GO -> method != LoginMethod.OAUTHBEARER;
            default -> true;
        };
    }

    @Override
    public String toString() {
        return label;
    }
}
