package io.tidemark.cli.mirror;

import com.google.re2j.PatternSyntaxException;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.text.ClientPattern;
import java.util.Collection;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Checks a regular expression for names, as the nodes will. */
public final class NamePattern implements ITypeConverter<String> {
    /** Returns the pattern that matches exactly these topics. */
    static String of(Collection<String> topics) {
        return topics.stream().map(each -> each.replace(".", "\\.")).collect(Collectors.joining("|"));
    }

    /** Returns whether a mirror's patterns select a topic. */
    static Predicate<String> topicsOf(MirrorChanged mirror) {
        ClientPattern included = ClientPattern.compile(mirror.getTopics());
        ClientPattern excluded = ClientPattern.compile(mirror.getExcludedTopics());
        return topic -> included.matches(topic) && !excluded.matches(topic);
    }

    @Override
    public String convert(String text) {
        try {
            ClientPattern.compile(text);
            return text;
        } catch (PatternSyntaxException e) {
            throw new TypeConversionException(
                    "'%s' is not a regular expression such as 'orders.*|payments' (%s)".formatted(text,
                            e.getDescription()));
        }
    }
}
