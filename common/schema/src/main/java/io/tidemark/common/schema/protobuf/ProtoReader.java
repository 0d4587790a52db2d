package io.tidemark.common.schema.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ProtoParser;
import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.SchemaLimits;
import java.math.BigInteger;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses text with Wire, after one pass that enforces the limits and rewrites what Wire reads differently from protoc.
 * That pass also blanks comments, which Wire joins in quadratic time.
 */
final class ProtoReader {

    static final Location LOCATION = Location.get("schema");

    private static final int MAX_WORD_CHARS = 1_024;
    /** Wire compares the name of each top-level type with all before it. */
    private static final int MAX_TOP_LEVEL_BLOCKS = 5_000;
    private static final Pattern TOKEN = Pattern.compile("//[^\\n]*+|/\\*.*?(?:\\*/|\\z)|[\\w.+-]++|\\s++|.",
            Pattern.DOTALL);
    private static final Pattern OCTAL = Pattern.compile("-?0[0-7]+");
    private static final Pattern PLUS_EXPONENT = Pattern.compile("-?[\\d.]++[eE]\\+\\d+");
    private static final char BYTE_ORDER_MARK = 0xFEFF;

    private final String text;
    private final StringBuilder out = new StringBuilder();
    private int position;
    private int depth;
    /** The parts so far of an option's name such as {@code (a).(b)}, which Wire nests. */
    private int nameParts;
    private int topLevelBlocks;

    private ProtoReader(String text) {
        this.text = text;
    }

    static ProtoFileElement read(String text) {
        String prepared = new ProtoReader(text).prepare();
        try {
            return ProtoParser.Companion.parse(LOCATION, prepared);
        } catch (RuntimeException e) {
            throw new InvalidSchemaException(Objects.requireNonNullElse(e.getMessage(), "Syntax error"), e);
        } catch (StackOverflowError e) {
            throw new InvalidSchemaException("The name of an option has too many parts", e);
        }
    }

    static void checkDepth(int depth) {
        if (depth > SchemaLimits.MAX_DEPTH)
            throw new InvalidSchemaException(
                    "The schema is nested deeper than " + SchemaLimits.MAX_DEPTH + " levels");
    }

    private String prepare() {
        Matcher tokens = TOKEN.matcher(text);
        while (tokens.find(position)) {
            String token = tokens.group();
            position = tokens.end();
            if (token.startsWith("//") || token.startsWith("/*"))
                comment(token);
            else if (token.equals("\"") || token.equals("'"))
                string(token.charAt(0));
            else if (token.length() == 1)
                symbol(token.charAt(0));
            else
                out.append(token.isBlank() ? token : word(token));
        }
        return out.append('\n').toString();
    }

    private void comment(String comment) {
        if (comment.startsWith("/*") && !comment.endsWith("*/"))
            throw error("a comment is not closed");
        comment.chars().forEach(c -> out.append(c == '\n' ? '\n' : ' '));
    }

    private void string(char quote) {
        int start = position;
        while (position < text.length() && text.charAt(position) != quote && text.charAt(position) != '\n')
            position += text.charAt(position) == '\\' ? 2 : 1;
        if (position >= text.length() || text.charAt(position) != quote)
            throw error("a string is not closed");
        try {
            ByteString bytes = TextFormat.unescapeBytes(text.substring(start, position++));
            out.append('"').append(TextFormat.escapeBytes(bytes)).append('"');
        } catch (TextFormat.InvalidEscapeSequenceException e) {
            throw error("a string has an invalid escape sequence");
        }
    }

    private void symbol(char symbol) {
        if (symbol == '{' && depth == 0 && ++topLevelBlocks > MAX_TOP_LEVEL_BLOCKS)
            throw error("more than " + MAX_TOP_LEVEL_BLOCKS + " top-level declarations; split the file");
        switch (symbol) {
            case '{', '[', '<' -> checkDepth(++depth);
            case '}', ']', '>' -> depth--;
            case '(' -> checkDepth(++nameParts);
            default -> {
            }
        }
        if ("=:;{".indexOf(symbol) >= 0)
            nameParts = 0;
        out.append(symbol == BYTE_ORDER_MARK ? ' ' : symbol);
    }

    private String word(String word) {
        if (word.length() > MAX_WORD_CHARS)
            throw error("a name or number is longer than " + MAX_WORD_CHARS + " characters");
        if (OCTAL.matcher(word).matches())
            return new BigInteger(word, 8).toString();
        return PLUS_EXPONENT.matcher(word).matches() ? word.replace("+", "") : word;
    }

    private InvalidSchemaException error(String reason) {
        long line = out.chars().filter(c -> c == '\n').count() + 1;
        return new InvalidSchemaException("Syntax error in " + LOCATION + ":" + line + ": " + reason);
    }
}
