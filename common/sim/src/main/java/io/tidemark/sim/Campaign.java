package io.tidemark.sim;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Many tests have a long form, which takes too long for every build. They are grouped into four campaigns, and a test
 * joins one with a JUnit tag of its name. {@code -Dcampaign=NAME} runs only the tests with that tag.
 */
public final class Campaign {
    /** Thousands of seeds on the simulator, the large searches, and the inserted bugs. */
    public static final String SIMULATIONS = "simulations";
    /** Real processes and file systems under faults. */
    public static final String PROCESSES = "processes";
    /** Other programs with Tidemark: clients, Kafka's tools, Kafka's brokers and Prometheus. */
    public static final String CLIENTS = "clients";
    /** The packages of a release, their installation, and upgrades. */
    public static final String RELEASE = "release";

    private static final String PROPERTY = "campaign";

    /** Marks a test that has no short form. */
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    @EnabledIfSystemProperty(named = PROPERTY, matches = ".+", disabledReason = "runs only in its campaign")
    public @interface Only {}

    private Campaign() {}

    /** Returns whether tests are to take their long form. */
    public static boolean isRunning() {
        return !System.getProperty(PROPERTY, "").isEmpty();
    }

    /** For a test that is in two campaigns, with a different form in each. */
    public static boolean isRunning(String name) {
        return name.equals(System.getProperty(PROPERTY));
    }
}
