package io.tidemark.testing.bench;

import java.util.ArrayList;
import java.util.List;

/**
 * The targets of a benchmark's figures.
 *
 * @param all one target for each figure that has one
 */
record Targets(List<Target> all) {
    /**
     * The permitted range of a figure.
     *
     * @param key the figure's key
     * @param least the lowest permitted value
     * @param most the highest permitted value
     */
    record Target(String key, double least, double most) {
        private boolean isMissed(double value) {
            return value < least || value > most;
        }
    }

    /** Returns the keys of the measured figures that miss their targets. */
    List<String> missed(Figures figures) {
        List<String> missed = new ArrayList<>();
        for (Target target : all) {
            if (target.isMissed(figures.number(target.key)))
                missed.add(target.key);
        }
        return missed;
    }

    static Target atLeast(String key, double least) {
        return new Target(key, least, Double.MAX_VALUE);
    }

    static Target atMost(String key, double most) {
        return new Target(key, 0, most);
    }
}
