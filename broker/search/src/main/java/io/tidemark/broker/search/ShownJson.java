package io.tidemark.broker.search;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter.FixedSpaceIndenter;
import com.fasterxml.jackson.core.util.Separators;
import io.tidemark.common.text.JsonKeys;
import java.io.ByteArrayOutputStream;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.common.utils.Utils;

/** Gives stored JSON the escapes and the blanks that it has on the page of a record. */
final class ShownJson {
    /** The page indents no larger text, and doing so takes several times its size. */
    private static final int MAX_SPACED_BYTES = 1 << 20;
    private static final int ESCAPE_BYTES = 6;
    private static final DefaultPrettyPrinter ONE_LINE = new DefaultPrettyPrinter(
            Separators.createDefaultInstance().withObjectFieldValueSpacing(Separators.Spacing.AFTER)
                    .withObjectEmptySeparator("").withArrayEmptySeparator(""))
            .withObjectIndenter(FixedSpaceIndenter.instance).withArrayIndenter(FixedSpaceIndenter.instance);

    private ShownJson() {}

    /** Returns JSON with one blank wherever the page has one, or begins a line; empty if it is no JSON. */
    static Optional<FieldSlice> spaced(FieldSlice json) {
        return json.length() > MAX_SPACED_BYTES ? Optional.empty()
                : JsonKeys.spell(json.buffer(), ONE_LINE.createInstance()).map(FieldSlice::of);
    }

    /**
     * Returns JSON with only the escapes that it requires; empty if it has none at all. It parses nothing, since many
     * libraries escape each character beyond ASCII, so that most records of a topic may come here.
     */
    static Optional<FieldSlice> unescaped(FieldSlice json) {
        int at = json.indexOf('\\', 0);
        if (at < 0)
            return Optional.empty();
        byte[] bytes = Utils.toArray(json.buffer());
        ByteArrayOutputStream plain = new ByteArrayOutputStream(bytes.length);
        int copied = 0;
        for (; at >= 0; at = json.indexOf('\\', copied)) {
            plain.write(bytes, copied, at - copied);
            copied = copyEscapes(bytes, at, plain);
        }
        plain.write(bytes, copied, bytes.length - copied);
        return Optional.of(FieldSlice.of(plain.toByteArray()));
    }

    /** Takes adjacent numeric escapes together, since two may be one character. Returns where they end. */
    private static int copyEscapes(byte[] json, int start, ByteArrayOutputStream plain) {
        StringBuilder characters = new StringBuilder();
        int at = start;
        for (; isNumericEscape(json, at); at += ESCAPE_BYTES)
            characters.append(
                    (char) HexFormat.fromHexDigits(new String(json, at + 2, ESCAPE_BYTES - 2, US_ASCII)));
        if (at > start) {
            plain.writeBytes(
                    new String(JsonStringEncoder.getInstance().quoteAsString(characters)).getBytes(UTF_8));
            return at;
        }
        int end = Math.min(json.length, start + 2);
        int from = json[end - 1] == '/' ? start + 1 : start;
        plain.write(json, from, end - from);
        return end;
    }

    private static boolean isNumericEscape(byte[] json, int at) {
        return at + ESCAPE_BYTES <= json.length && json[at] == '\\' && json[at + 1] == 'u'
                && IntStream.range(at + 2, at + ESCAPE_BYTES)
                        .allMatch(each -> HexFormat.isHexDigit(json[each]));
    }
}
