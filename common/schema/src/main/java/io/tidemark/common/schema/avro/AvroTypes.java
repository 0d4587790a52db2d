package io.tidemark.common.schema.avro;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.avro.Schema;

/** Walks over the types of a schema without recursion, since references can nest them very deeply. */
final class AvroTypes {
    private AvroTypes() {}

    static boolean isNamed(Schema type) {
        return switch (type.getType()) {
            case RECORD, ENUM, FIXED -> true;
            default -> false;
        };
    }

    /** Returns each named type that a schema uses once, in an order that depends only on its structure. */
    static List<Schema> named(Schema root) {
        List<Schema> found = new ArrayList<>(List.of(root));
        Set<String> names = new HashSet<>();
        List<Schema> named = new ArrayList<>();
        for (int i = 0; i < found.size(); i++) {
            Schema type = found.get(i);
            if (isNamed(type)) {
                if (!names.add(type.getFullName()))
                    continue;
                named.add(type);
            }
            found.addAll(parts(type));
        }
        return named;
    }

    private static List<Schema> parts(Schema type) {
        return switch (type.getType()) {
            case RECORD -> type.getFields().stream().map(Schema.Field::schema).toList();
            case UNION -> type.getTypes();
            case ARRAY -> List.of(type.getElementType());
            case MAP -> List.of(type.getValueType());
            default -> List.of();
        };
    }
}
