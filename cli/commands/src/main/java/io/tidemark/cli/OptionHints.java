package io.tidemark.cli;

import java.util.Map;

/** A command or mixin that knows what to use instead of options that it lacks, such as those of similar tools. */
public interface OptionHints {
    /**
     * Returns the hint for each option, such as {@code "--zookeeper"} to {@code "use --bootstrap-server"}; the message
     * about the unknown option ends with it.
     */
    Map<String, String> optionHints();
}
