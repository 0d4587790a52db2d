package io.tidemark.common.schema.protobuf;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;

/** A string literal of Protobuf is a sequence of bytes. In the syntax tree it is a String with one char for each. */
final class StringLiterals {

    private StringLiterals() {}

    static String of(ByteString bytes) {
        return bytes.toString(ISO_8859_1);
    }

    static ByteString bytes(String literal) {
        return ByteString.copyFrom(literal, ISO_8859_1);
    }

    static String text(String literal) {
        return bytes(literal).toStringUtf8();
    }

    /** Returns a literal in quotes. Characters beyond ASCII stay readable if it is valid UTF-8. */
    static String quote(String literal) {
        ByteString bytes = bytes(literal);
        if (!bytes.isValidUtf8())
            return '"' + TextFormat.escapeBytes(bytes) + '"';
        StringBuilder out = new StringBuilder("\"");
        bytes.toStringUtf8().chars().forEach(c -> {
            if (c < 0x80)
                out.append(TextFormat.escapeBytes(new byte[] {(byte) c}));
            else
                out.append((char) c);
        });
        return out.append('"').toString();
    }
}
