package io.tidemark.cli.kafka.topics;

import io.tidemark.common.admin.CommandException;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Selects topics by the value of {@code --topic}: a regular expression for the whole name, or several with commas
 * between.
 */
record TopicFilter(Pattern pattern) implements Predicate<String> {
    static TopicFilter parse(String text) throws CommandException {
        try {
            return new TopicFilter(Pattern.compile(text.strip().replace(',', '|').replace(" ", "")));
        } catch (PatternSyntaxException e) {
            throw new CommandException("'" + text + "' is neither a topic's name nor a regular expression: "
                    + e.getDescription(), e);
        }
    }

    @Override
    public boolean test(String topic) {
        return pattern.matcher(topic).matches();
    }
}
