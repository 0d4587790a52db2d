package io.tidemark.common.admin.records;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.ConsoleText;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * A header as users type it: {@code NAME=VALUE}, {@code NAME: VALUE} as in HTTP, or a name alone. The first separator
 * counts. A colon without a blank after it is none, since names may have colons.
 *
 * @param value null for a name alone
 */
public record TypedHeader(String name, @Nullable String value) {
    private static final Pattern SEPARATOR = Pattern.compile(" = |=|:[ \\t]+");

    public static TypedHeader parse(String text) {
        String[] pair = SEPARATOR.split(text, 2);
        return new TypedHeader(pair[0], pair.length == 2 ? pair[1] : null);
    }

    /** Returns the header to write. It refuses a name alone that may be meant as a name and a value. */
    public Header toHeader() throws CommandException {
        if (value == null && name.contains(":"))
            throw new CommandException("Nothing was sent: write the header '" + ConsoleText.sanitize(name)
                    + "' as NAME=VALUE, or with a blank after the colon");
        return new RecordHeader(name, value == null ? null : value.getBytes(StandardCharsets.UTF_8));
    }
}
