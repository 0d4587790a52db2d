package io.tidemark.common.text;

import com.google.re2j.PatternSyntaxException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads an expression before RE2/J does, and refuses one that would take too much time or memory there. Syntax errors
 * are left to RE2/J; up to the first one, the tokens here must be exactly those of its parser.
 */
final class PatternScan {
    static final String TOO_COMPLEX = "the expression is too complex";

    /** A Unicode class such as {@code \pL} takes KiBs, and a wide range that ignores case up to a millisecond. */
    private static final int MAX_LARGE_CLASSES = 100;
    private static final int WIDE_RANGE = 256;
    /** RE2/J 1.8 never ends its search for the other cases of these letters, which are newer than its tables. */
    private static final int FIRST_UNFOLDABLE = 0x1c80;
    private static final int LAST_UNFOLDABLE = 0x1c88;

    private static final String CHARACTER = "\\\\x\\{0*\\p{XDigit}{1,6}}|\\\\x\\p{XDigit}{2}|\\\\[0-7]{1,3}|\\\\.|.";
    private static final String UNICODE_CLASS = "(?<unicode>\\\\[pP](?:\\{\\^?\\w*+}|.))";
    private static final String COUNT = "0|[1-9]\\d{0,3}";
    private static final Pattern TOKEN = anyOf("\\(\\?(?<flags>[imsU]*+)(?:-[imsU]*+)?[:)]",
            "(?<capture>\\((?:\\?P?<\\w++>|(?!\\?)))", "\\\\Q(?<quoted>.*?)(?:\\\\E|\\z)", "\\[\\^?",
            "\\{(?<min>" + COUNT + ")(?:,(?<max>" + COUNT + ")?)?}", UNICODE_CLASS, CHARACTER);
    private static final Pattern CLASS_MEMBER = anyOf("\\[:\\^?[a-z]++:]", UNICODE_CLASS, "\\\\[dDsSwW]",
            "(?<first>" + CHARACTER + ")(?:-(?!])(?<last>" + CHARACTER + "))?");

    private final String expression;
    private final StringBuilder withoutCaptures = new StringBuilder();
    private final Deque<Long> groupStarts = new ArrayDeque<>();
    private int position;
    private long size = 1;
    /** The size of what a repetition here would repeat. */
    private long operand;
    private int largeClasses;
    private boolean mayIgnoreCase;

    PatternScan(String expression) {
        this.expression = expression;
        for (Matcher token = TOKEN.matcher(expression); token.find(position);) {
            position = token.end();
            add(token);
            withoutCaptures.append(
                    token.group("capture") != null ? "(?:" : expression.substring(token.start(), position));
            if (size > ClientPattern.MAX_EXPANDED_SIZE || largeClasses > MAX_LARGE_CLASSES)
                throw new PatternSyntaxException(TOO_COMPLEX);
        }
    }

    private static Pattern anyOf(String... alternatives) {
        return Pattern.compile(String.join("|", alternatives), Pattern.DOTALL);
    }

    /** Estimates from above the size after counted repetitions are expanded. */
    int expandedSize() {
        return (int) size;
    }

    /** Returns an equivalent expression. Each state of a match would have memory for all capturing groups. */
    String withoutCaptures() {
        return withoutCaptures.toString();
    }

    private void add(Matcher token) {
        String text = token.group();
        String flags = token.group("flags");
        mayIgnoreCase |= flags != null && flags.contains("i");
        if (token.group("min") != null) {
            long copies = Math.max(1,
                    Long.parseLong(Objects.requireNonNullElse(token.group("max"), token.group("min"))));
            size += operand * copies;
            operand += operand * copies;
        } else if (text.startsWith("(") && !text.endsWith(")")) {
            groupStarts.push(size++);
        } else if (text.equals(")") && !groupStarts.isEmpty()) {
            operand = ++size - groupStarts.pop();
        } else if (token.group("quoted") != null || flags != null || "*+?".contains(text)) {
            text.codePoints().forEach(each -> addRange(each, each));
            // A repetition after these may still apply to the operand before them.
            size += text.length();
            operand++;
        } else {
            addAtom(token);
        }
    }

    private void addAtom(Matcher token) {
        size++;
        operand = 1;
        if (token.group("unicode") != null)
            largeClasses++;
        else if (token.group().startsWith("["))
            readClass();
        else
            addRange(codePoint(token.group()), codePoint(token.group()));
    }

    /** Reads up to and including the closing bracket. The first member may itself be such a bracket. */
    private void readClass() {
        for (Matcher member = CLASS_MEMBER.matcher(expression); member.find(position);) {
            position = member.end();
            String first = member.group("first");
            if (first != null)
                addRange(codePoint(first),
                        codePoint(Objects.requireNonNullElse(member.group("last"), first)));
            else if (member.group("unicode") != null)
                largeClasses++;
            if (expression.startsWith("]", position)) {
                position++;
                return;
            }
        }
    }

    private void addRange(int first, int last) {
        if (!mayIgnoreCase)
            return;
        if (first <= LAST_UNFOLDABLE && last >= FIRST_UNFOLDABLE)
            throw new PatternSyntaxException(
                    "the characters U+1C80 to U+1C88 are not supported after (?i), not even in a range");
        if (last - first > WIDE_RANGE)
            largeClasses++;
    }

    /** Short escapes, which are all below U+0200, count as their last character. */
    private static int codePoint(String character) {
        return character.startsWith("\\x{") ? Integer.parseInt(character, 3, character.length() - 1, 16)
                : character.codePointBefore(character.length());
    }
}
