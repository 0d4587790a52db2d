package io.tidemark.testing.system.rehearsal;

import java.util.Locale;

/** The client libraries, with what their producers promise on their default settings. */
enum ApplicationLibrary {
    JAVA(WriteGuarantee.IDEMPOTENT, ShopLogin.SCRAM),
    LIBRDKAFKA(WriteGuarantee.ACKS_ALL, ShopLogin.PLAIN),
    KAFKAJS(WriteGuarantee.ACKS_ALL, ShopLogin.SCRAM),
    KAFKA_PYTHON(WriteGuarantee.ACKS_1, ShopLogin.SCRAM),
    SARAMA(WriteGuarantee.ACKS_1, ShopLogin.PLAIN);

    enum WriteGuarantee {
        IDEMPOTENT, ACKS_ALL, ACKS_1
    }

    final WriteGuarantee guarantee;
    final String mechanism;

    ApplicationLibrary(WriteGuarantee guarantee, String mechanism) {
        this.guarantee = guarantee;
        this.mechanism = mechanism;
    }

    /** Whether its topic is set to keep a leader whose disk stalls, since a change of leaders can lose this library's records. */
    boolean waitsForStalledLeader() {
        return guarantee == WriteGuarantee.ACKS_1 || this == KAFKAJS;
    }

    /** The name of its application's topic and group. */
    String topic() {
        return "shop-" + this;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
