package io.tidemark.common.schema.avro;

import io.tidemark.common.schema.Incompatibility;
import io.tidemark.common.schema.bounded.JsonTrees;
import io.tidemark.common.schema.bounded.PairComparison;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;

/**
 * Avro's rules of schema resolution, with the verdicts of {@link SchemaCompatibility}. That class copies the reasons
 * of a type to each use of it, so that a schema of 3 KB can exhaust the heap, and it names no field inside a union.
 */
final class AvroCompatibility {

    private final PairComparison<Schema> pairs = new PairComparison<>(UnaryOperator.identity(),
            this::compare);
    private final AvroDefaults defaults = new AvroDefaults(pairs.budget());

    static List<Incompatibility> check(Schema reader, Schema writer) {
        return new AvroCompatibility().pairs.run(reader, writer);
    }

    private void compare(Schema reader, Schema writer) {
        if (writer.isUnion()) {
            for (Schema branch : writer.getTypes())
                pairs.check("", reader, branch);
        } else if (reader.isUnion()) {
            findBranch(reader, writer);
        } else if (!typesMatch(reader, writer)) {
            pairs.report("TYPE_MISMATCH", "",
                    "the reader's type " + name(reader) + " cannot read the writer's type " + name(writer));
        } else {
            if (!namesMatch(reader, writer))
                pairs.report("NAME_MISMATCH", "", "the reader's type " + name(reader)
                        + " has no alias for the writer's name " + name(writer));
            compareContents(reader, writer);
        }
    }

    private void compareContents(Schema reader, Schema writer) {
        switch (reader.getType()) {
            case RECORD -> reader.getFields().forEach(field -> compareField(field, writer));
            case ARRAY -> pairs.check("[]", reader.getElementType(), writer.getElementType());
            case MAP -> pairs.check("*", reader.getValueType(), writer.getValueType());
            case ENUM -> compareSymbols(reader, writer);
            case FIXED -> {
                if (reader.getFixedSize() != writer.getFixedSize())
                    pairs.report("FIXED_SIZE_MISMATCH", "", "the reader's size is " + reader.getFixedSize()
                            + ", the writer's " + writer.getFixedSize());
            }
            default -> {
            }
        }
    }

    private void findBranch(Schema union, Schema writer) {
        pairs.budget().spend(union.getTypes().size());
        Schema closest = null;
        for (Schema branch : union.getTypes()) {
            if (typesMatch(branch, writer) && namesMatch(branch, writer)) {
                if (pairs.reads(branch, writer))
                    return;
                closest = branch;
            }
        }
        if (closest == null)
            pairs.report("MISSING_UNION_BRANCH", "",
                    "the reader's union lacks the writer's type " + name(writer));
        else
            pairs.checkAs("MISSING_UNION_BRANCH", "", closest, writer);
    }

    private void compareField(Schema.Field field, Schema writer) {
        pairs.budget().spend(1L + field.aliases().size());
        List<String> written = Stream.concat(Stream.of(field.name()), field.aliases().stream()).distinct()
                .filter(name -> writer.getField(name) != null).toList();
        if (written.size() > 1)
            pairs.report("NAME_MISMATCH", field.name(),
                    "the reader's aliases match several fields of the writer");
        else if (written.size() == 1)
            pairs.check(field.name(), field.schema(), writer.getField(written.getFirst()).schema());
        else if (!defaults.isUsable(field))
            pairs.report("READER_FIELD_MISSING_DEFAULT_VALUE", field.name(),
                    field.hasDefaultValue()
                            ? "the writer lacks it, and the reader's default is not a value of its type"
                            : "the writer lacks it, and the reader has no default value for it");
    }

    private void compareSymbols(Schema reader, Schema writer) {
        pairs.budget().spend(writer.getEnumSymbols().size());
        List<String> missing = writer.getEnumSymbols().stream()
                .filter(symbol -> !reader.hasEnumSymbol(symbol))
                .map(JsonTrees::excerpt).toList();
        if (!missing.isEmpty() && reader.getEnumDefault() == null)
            pairs.report("MISSING_ENUM_SYMBOLS", "",
                    "the reader's enum has no default, and lacks the writer's symbols " + missing);
    }

    private boolean namesMatch(Schema reader, Schema writer) {
        if (reader.getType() != writer.getType() || reader.getName().equals(writer.getName()))
            return true;
        pairs.budget().spend(reader.getAliases().size());
        return SchemaCompatibility.schemaNameEquals(reader, writer);
    }

    private static boolean typesMatch(Schema reader, Schema writer) {
        Schema.Type read = reader.getType();
        return read == writer.getType() || switch (writer.getType()) {
            case INT, LONG ->
                read == Schema.Type.LONG || read == Schema.Type.FLOAT || read == Schema.Type.DOUBLE;
            case FLOAT -> read == Schema.Type.DOUBLE;
            case STRING, BYTES -> read == Schema.Type.STRING || read == Schema.Type.BYTES;
            default -> false;
        };
    }

    private static String name(Schema type) {
        return JsonTrees.excerpt(type.getFullName());
    }
}
