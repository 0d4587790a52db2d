package io.tidemark.deploy.log;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.text.SharedJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * A field at the top of a JSON object whose value is a record's key.
 *
 * @param name the field's name
 */
public record KeyField(String name) {

    /**
     * Returns the field's value as text in UTF-8.
     *
     * @param line a JSON object
     * @param lineNumber for error messages
     * @throws CommandException if the line is not a JSON object, or lacks the field
     */
    public byte[] of(byte[] line, long lineNumber) throws CommandException {
        try (JsonParser parser = SharedJson.STREAMS.createParser(line)) {
            if (parser.nextToken() != JsonToken.START_OBJECT)
                throw new CommandException("Line " + lineNumber + " is not a JSON object");
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                boolean isKey = parser.currentName().equals(name);
                JsonToken value = parser.nextToken();
                if (isKey && value.isScalarValue() && value != JsonToken.VALUE_NULL)
                    return parser.getText().getBytes(StandardCharsets.UTF_8);
                parser.skipChildren();
            }
        } catch (IOException e) {
            throw new CommandException("Line " + lineNumber + " is not valid JSON: " + e.getMessage());
        }
        throw new CommandException(
                "Line " + lineNumber + " has no field '" + name + "' that is text or a number");
    }
}
