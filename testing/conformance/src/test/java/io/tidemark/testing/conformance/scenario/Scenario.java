package io.tidemark.testing.conformance.scenario;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a method {@code void name(ScenarioClient client)} as a scenario. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Scenario {
    /** What the scenario checks, in one line. */
    String value();

    /** Whether it runs beside the others: for a scenario that mostly waits, and shares no state with them. */
    boolean background() default false;
}
