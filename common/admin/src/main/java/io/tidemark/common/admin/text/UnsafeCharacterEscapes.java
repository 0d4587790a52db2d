package io.tidemark.common.admin.text;

import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.io.CharacterEscapes;
import com.fasterxml.jackson.core.io.SerializedString;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Escapes in JSON the characters for which {@link ConsoleText#isUnsafe} holds. JSON itself requires that only for the
 * first 32, and a parser restores them all.
 */
final class UnsafeCharacterEscapes extends CharacterEscapes {
    private static final long serialVersionUID = 1L;
    private static final int DELETE = 0x7f;

    private final int[] ascii = standardAsciiEscapesForJSON();

    UnsafeCharacterEscapes() {
        ascii[DELETE] = ESCAPE_STANDARD;
    }

    @Override
    public int[] getEscapeCodesForAscii() {
        return ascii.clone();
    }

    /** Called for each character that is not ASCII. */
    @Override
    public @Nullable SerializableString getEscapeSequence(int character) {
        return ConsoleText.isUnsafe(character)
                ? new SerializedString("\\u" + HexFormat.of().toHexDigits((char) character))
                : null;
    }
}
