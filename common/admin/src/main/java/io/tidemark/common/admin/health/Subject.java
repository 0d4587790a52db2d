package io.tidemark.common.admin.health;

import java.util.Locale;

/**
 * What a finding is about.
 *
 * @param name the id of a broker, the name of a topic, partition ({@code orders-3}) or group; empty for the cluster
 */
public record Subject(Kind kind, String name) {
    /** The kinds of subjects. */
    public enum Kind {
        CLUSTER, BROKER, TOPIC, PARTITION, GROUP;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static final Subject CLUSTER = new Subject(Kind.CLUSTER, "");

    static Subject broker(int id) {
        return new Subject(Kind.BROKER, Integer.toString(id));
    }
}
