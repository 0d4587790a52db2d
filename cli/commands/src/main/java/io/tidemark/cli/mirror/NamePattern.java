package io.tidemark.cli.mirror;

import com.google.re2j.PatternSyntaxException;
import io.tidemark.common.text.ClientPattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Checks a regular expression for names, as the nodes will. */
final class NamePattern implements ITypeConverter<String> {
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
