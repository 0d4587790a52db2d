package io.tidemark.deploy.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.tidemark.common.config.key.Secret;
import io.tidemark.common.metadata.record.ConfigEntry;
import io.tidemark.common.metadata.record.UuidValue;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.deploy.output.ConfigRedactor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;

/**
 * Converts an event for JSON: its fields by their names in camel case, UUIDs in Kafka's notation. Unset fields and empty
 * lists are omitted; secrets and the contents of credentials are hidden; fields that this version does not know are
 * listed by their numbers.
 */
final class MessageJson {
    /** A field with UUIDs as pairs of longs. */
    private static final String DIRECTORIES = "directories";

    private MessageJson() {}

    static Map<String, Object> fields(Message message) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            boolean isSet = field.isRepeated() ? message.getRepeatedFieldCount(field) > 0
                    : !field.hasPresence() || message.hasField(field);
            if (isSet)
                fields.put(field.getJsonName(), value(field, message.getField(field), message));
        }
        if (!message.getUnknownFields().asMap().isEmpty())
            fields.put("unknownFields", message.getUnknownFields().asMap().keySet());
        return fields;
    }

    private static Object value(FieldDescriptor field, Object value, Message holder) {
        return switch (value) {
            case List<?> halves when field.getJsonName().equals(DIRECTORIES) -> uuids(halves);
            case List<?> values -> values.stream().map(each -> value(field, each, holder)).toList();
            case UuidValue id -> UuidValues.toUuid(id).toString();
            case Message message -> fields(message);
            case String text when holder instanceof ConfigEntry entry && entry.hasValue()
                    && field.getNumber() == ConfigEntry.VALUE_FIELD_NUMBER ->
                ConfigRedactor.redact(entry.getKey(), text);
            case EnumValueDescriptor constant -> constant.getName();
            case ByteString _ -> Secret.HIDDEN;
            default -> value;
        };
    }

    private static List<String> uuids(List<?> halves) {
        List<String> ids = new ArrayList<>(halves.size() / 2);
        for (int i = 0; i + 1 < halves.size(); i += 2)
            ids.add(new Uuid((Long) halves.get(i), (Long) halves.get(i + 1)).toString());
        return ids;
    }
}
