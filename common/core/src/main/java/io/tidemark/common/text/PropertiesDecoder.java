package io.tidemark.common.text;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decodes a properties file into text for {@link java.util.Properties#load(java.io.Reader)}. */
public final class PropertiesDecoder {
    /** Everything before a line's value, the blanks after the separator included. */
    private static final Pattern BEFORE_VALUE = Pattern
            .compile("^[^=:\\r\\n]*+[=:]?[ \\t\\f\\p{Zs}\\p{Cf}]*+", Pattern.MULTILINE);

    private PropertiesDecoder() {}

    /**
     * Decodes a file. Bytes that are invalid in its encoding become {@link TextEncoding#MALFORMED}, which is harmless
     * in a comment. Unusual blanks in and around keys are replaced or removed, since they would make a different key.
     */
    public static String decode(byte[] file) throws IOException {
        return BEFORE_VALUE.matcher(TextEncoding.decode(file)).replaceAll(before -> Matcher.quoteReplacement(
                before.group().replaceAll("\\p{Cf}", "").replaceAll("\\p{Zs}", " ")));
    }
}
