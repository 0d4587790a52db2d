package io.tidemark.cli.mirror;

import io.tidemark.common.admin.CommandException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Selects some of a mirror's topics. */
final class TopicFilterOption {
    @Option(names = "--topics", paramLabel = "PATTERN", converter = NamePattern.class, description = "Only the topics whose whole names match this regular expression.")
    private @Nullable String pattern;

    /** Returns the pattern; empty for all topics. */
    String pattern() throws CommandException {
        if ("".equals(pattern))
            throw new CommandException("--topics is empty; leave it out for all topics");
        return pattern == null ? "" : pattern;
    }
}
