package io.tidemark.common.admin.registry;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.records.MalformedLine;
import io.tidemark.common.admin.records.RecordPart;
import io.tidemark.common.admin.text.TextFile;
import io.tidemark.common.schema.InvalidPayloadException;
import io.tidemark.common.schema.ParsedSchema;
import io.tidemark.common.schema.SchemaIdFormat;
import io.tidemark.common.text.TextEncoding;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Encodes JSON with a version of a subject, after the id of its schema. */
public final class PayloadEncoder {

    private final RegisteredVersion version;
    private final ParsedSchema schema;
    private final @Nullable String message;

    /**
     * Reads the schema; the encoder needs no registry after that.
     *
     * @param message the name of a Protobuf message; null for the first one
     */
    public PayloadEncoder(RegistryClient registry, VersionName name, @Nullable String message)
            throws CommandException {
        this.message = message;
        version = registry.require(name);
        if (version.deleted())
            throw new CommandException(
                    "The " + name + " is deleted; 'tidemark schemas list' lists the others");
        if (message != null && !version.definition().isProtobuf())
            throw new CommandException("Only Protobuf has messages, and the " + name + " is "
                    + version.definition().schemaType());
        schema = SchemaLinker.parse(version.subject(), version.definition(), registry::find);
    }

    public byte[] encode(RecordPart part, byte[] json) throws MalformedLine {
        return encode(part, json, Integer.MAX_VALUE);
    }

    public byte[] encode(RecordPart part, byte[] json, int maxChars) throws MalformedLine {
        if (!TextEncoding.isUtf8(json))
            throw new MalformedLine(
                    "is not in UTF-8; " + TextFile.CONVERT);
        try {
            byte[] payload = schema.fromJson(new String(json, StandardCharsets.UTF_8), message, maxChars);
            return ByteBuffer.allocate(SchemaIdFormat.ID_PREFIX_BYTES + payload.length)
                    .put(SchemaIdFormat.ID_MAGIC)
                    .putInt(version.id()).put(payload).array();
        } catch (InvalidPayloadException e) {
            throw new MalformedLine("has a %s that does not match %s: %s".formatted(part.label(),
                    version.name(), e.getMessage()));
        }
    }
}
