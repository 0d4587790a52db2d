package io.tidemark.broker.rest.call;

import com.fasterxml.jackson.core.JsonPointer;
import io.tidemark.common.text.TextEncoding;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Reads the body of a request from front to back, without building a tree. Each method for a value reads the next one, and
 * throws a {@link RestError} if that is of another kind. Owned by one thread.
 */
public final class JsonBody {
    private static final byte[] BYTE_ORDER_MARK = "\uFEFF".getBytes(StandardCharsets.UTF_8);
    private static final Pattern SMALL_NUMBER = Pattern.compile("-?\\d{1,10}");

    private final JsonScanner scanner;
    /** The names and indexes that lead to the current value. */
    private final List<Object> path = new ArrayList<>();
    private boolean isBeforeFirstField;

    private JsonBody(byte[] body) {
        boolean hasMark = Arrays.mismatch(body, BYTE_ORDER_MARK) == BYTE_ORDER_MARK.length;
        scanner = new JsonScanner(body, hasMark ? BYTE_ORDER_MARK.length : 0);
    }

    /** Reads a body that is one object. The reader gets it after {@link #object}. */
    public static <T> T readOne(byte[] body, Function<JsonBody, T> reader) {
        return readAll(body, 1, reader).getFirst();
    }

    /** Reads a body of at least one object, and at most so many in a row. */
    public static <T> List<T> readAll(byte[] body, int max, Function<JsonBody, T> reader) {
        if (!TextEncoding.isUtf8(body))
            throw RestError.malformed("The body is not valid UTF-8.");
        JsonBody json = new JsonBody(body);
        List<T> values = new ArrayList<>();
        do {
            if (values.size() == max)
                throw max == 1 ? RestError.malformed("The body must be a single JSON object.")
                        : RestError.tooLarge("A request may have at most " + max + " records.");
            values.add(reader.apply(json.object()));
        } while (json.scanner.peek() != JsonScanner.END);
        return values;
    }

    /** Returns the value at a pointer in a body that is any JSON; null if it is absent or null. Of equal names, the last counts. */
    public static @Nullable JsonSlice find(byte[] body, JsonPointer pointer) {
        if (!TextEncoding.isUtf8(body))
            throw RestError.malformed("The body is not valid UTF-8.");
        JsonScanner scanner = new JsonBody(body).scanner;
        JsonSlice found = find(scanner, pointer);
        if (scanner.peek() != JsonScanner.END)
            throw RestError.malformed("The body must be a single JSON value.");
        return found == null || body[found.start()] == 'n' ? null : found;
    }

    private static @Nullable JsonSlice find(JsonScanner scanner, JsonPointer pointer) {
        if (pointer.matches())
            return scanner.value();
        boolean isObject = scanner.skip('{');
        if (!isObject && !scanner.skip('[')) {
            scanner.value();
            return null;
        }
        JsonSlice found = null;
        for (int index = 0; scanner.hasElement(index == 0, isObject ? '}' : ']'); index++) {
            boolean matches = isObject ? pointer.matchesProperty(Utils.utf8(scanner.string().utf8()))
                    : pointer.matchesElement(index);
            if (isObject)
                scanner.require(':');
            if (matches)
                found = find(scanner, pointer.tail());
            else
                scanner.value();
        }
        return found;
    }

    /** Returns whether bytes in UTF-8 are exactly one JSON value. */
    public static boolean isValue(byte[] utf8) {
        JsonScanner scanner = new JsonScanner(utf8, 0);
        try {
            scanner.value();
            return scanner.peek() == JsonScanner.END;
        } catch (RestError _) {
            return false;
        }
    }

    /** Enters an object, whose fields {@link #nextField} then visits. */
    public JsonBody object() {
        enter('{', "an object");
        isBeforeFirstField = true;
        return this;
    }

    private void enter(char mark, String kind) {
        if (!scanner.skip(mark)) {
            scanner.value();
            throw invalid("must be " + kind);
        }
        path.add("");
    }

    /** Moves to the value of the next field that is not null; returns false at the end of the object. */
    public boolean nextField() {
        boolean isFirst = isBeforeFirstField;
        isBeforeFirstField = false;
        for (; scanner.hasElement(isFirst, '}'); isFirst = false) {
            path.set(path.size() - 1, Utils.utf8(scanner.string().utf8()));
            scanner.require(':');
            if (scanner.peek() != 'n')
                return true;
            scanner.value();
        }
        path.removeLast();
        return false;
    }

    public String fieldName() {
        return path.getLast().toString();
    }

    /** Returns the error for the current field. To ignore it would turn a misspelled value into a tombstone. */
    public RestError unknownField(String known) {
        return invalid("is unknown; the fields here are " + known);
    }

    public <T> List<T> array(int max, Function<JsonBody, T> element) {
        enter('[', "an array");
        List<T> values = new ArrayList<>();
        while (scanner.hasElement(values.isEmpty(), ']')) {
            path.set(path.size() - 1, values.size());
            if (values.size() == max)
                throw RestError.tooLarge(
                        place() + " is beyond the limit: the array may have at most " + max + " elements.");
            values.add(element.apply(this));
        }
        path.removeLast();
        return values;
    }

    public int number(int min, int max) {
        return number(Utils.utf8(slice().raw()), min, max);
    }

    /** Reads a number that may be in quotes, as Confluent's proxy allows. */
    public int quotableNumber(int min, int max) {
        return scanner.peek() == '"' ? number(text(), min, max) : number(min, max);
    }

    private int number(String text, int min, int max) {
        if (!SMALL_NUMBER.matcher(text).matches() || Long.parseLong(text) < min || Long.parseLong(text) > max)
            throw invalid("must be a whole number from " + min + " to " + max);
        return Integer.parseInt(text);
    }

    public String text() {
        JsonSlice value = slice();
        try {
            return Utils.utf8(value.utf8());
        } catch (RestError e) {
            throw e.at(place());
        }
    }

    /** Returns any value as it was sent. */
    public JsonSlice slice() {
        return scanner.value();
    }

    /** Returns an error that names the current value, followed by these words. */
    public RestError invalid(String problem) {
        return RestError.invalid(place() + " " + problem + ".");
    }

    private String place() {
        return path.isEmpty() ? "The body"
                : path.stream().map(each -> "/" + each).collect(Collectors.joining());
    }
}
