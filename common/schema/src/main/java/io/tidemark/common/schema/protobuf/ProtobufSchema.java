package io.tidemark.common.schema.protobuf;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import io.tidemark.common.schema.CompatibilityPolicy;
import io.tidemark.common.schema.DecimalForm;
import io.tidemark.common.schema.Incompatibility;
import io.tidemark.common.schema.InvalidPayloadException;
import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.ParsedSchema;
import io.tidemark.common.schema.SchemaLimits;
import io.tidemark.common.schema.SchemaSource;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A Protobuf file, linked with its imports. */
public final class ProtobufSchema implements ParsedSchema {
    /** A message begins with at least this byte, and the indexes of up to three levels with a smaller one. */
    private static final int MIN_TAG = 8;

    private final String canonicalText;
    private final FileDescriptor file;
    private final WireValidator validator;
    private final ProtobufJson json;

    private ProtobufSchema(String canonicalText, FileDescriptor file) {
        this.canonicalText = canonicalText;
        this.file = file;
        List<Descriptor> messages = ProtoFiles.messages(ProtoFiles.withImports(file));
        this.validator = new WireValidator(messages);
        this.json = new ProtobufJson(messages);
    }

    /**
     * Parses the text of a {@code .proto} file, or a FileDescriptorProto in base64.
     *
     * @throws InvalidSchemaException if it is malformed or exceeds a limit
     */
    public static ProtobufSchema parse(SchemaSource source) {
        ProtoLinker linker = new ProtoLinker(source.dependencies());
        ProtoFileElement tree = linker.read(source.text());
        String text = ProtoPrinter.print(tree);
        if (text.isEmpty())
            throw new InvalidSchemaException("The Protobuf schema declares nothing");
        return new ProtobufSchema(text, linker.link(tree));
    }

    @Override
    public String canonicalText() {
        return canonicalText;
    }

    @Override
    public String normalizedText() {
        ProtoFileElement tree = ProtoReader.read(canonicalText);
        return ProtoPrinter.print(ProtoNormalizer.normalize(tree, scope(tree)));
    }

    @Override
    public String identity(boolean isNormalized) {
        if (!isNormalized)
            return canonicalText;
        ProtoFileElement tree = ProtoReader.read(canonicalText);
        return ProtoIdentity.of(ProtoNormalizer.normalize(tree, scope(tree)));
    }

    /** Finds what links here, but not in protoc or in the clients that compile a registered schema. */
    @Override
    public List<String> defects() {
        List<String> found = new ArrayList<>(conflictingTypes());
        if (ProtoLinker.hasImplicitImport(file))
            found.add("The schema declares options, so it must import \"google/protobuf/descriptor.proto\"");
        if (file.toProto().getSyntax().equals("proto3"))
            ProtoFiles.messages(List.of(file)).stream().flatMap(message -> message.getFields().stream())
                    .filter(FieldDescriptor::hasDefaultValue).forEach(field -> found.add("The field '"
                            + field.getFullName()
                            + "' has a default, which proto3 does not permit: remove it"));
        return found;
    }

    /** Two versions of one file can be imported under different paths. */
    private List<String> conflictingTypes() {
        Map<String, GenericDescriptor> byName = new HashMap<>();
        return ProtoFiles.withImports(file).stream()
                .flatMap(source -> Stream.<GenericDescriptor>concat(source.getMessageTypes().stream(),
                        source.getEnumTypes().stream()))
                .filter(type -> !byName.computeIfAbsent(type.getFullName(), _ -> type).toProto()
                        .equals(type.toProto()))
                .map(type -> "The type '" + type.getFullName() + "' is declared in '"
                        + type.getFile().getName()
                        + "', and differently in another file: import only one version of it")
                .toList();
    }

    @Override
    public Optional<String> formatted(String format) {
        if (!format.equalsIgnoreCase("serialized"))
            return Optional.empty();
        ProtoFileElement tree = ProtoReader.read(canonicalText);
        FileDescriptorProto proto = new ProtoCompiler(tree, OptionCodec.of(file))
                .compile(file.getName(), scope(tree));
        return Optional.of(Base64.getEncoder().encodeToString(proto.toByteArray()));
    }

    private NameScope scope(ProtoFileElement tree) {
        return NameScope.of(tree, file.getDependencies(), new LinkBudget());
    }

    @Override
    public List<Incompatibility> checkReads(ParsedSchema writer, CompatibilityPolicy policy) {
        return ProtobufComparison.compare(file, ((ProtobufSchema) writer).file);
    }

    @Override
    public Optional<String> recordName(ByteBuffer payload) {
        return Optional.of(MessageIndexes.read(file, payload.duplicate()).getFullName());
    }

    @Override
    public void validate(ByteBuffer payload) {
        ByteBuffer body = payload.duplicate();
        Descriptor type = MessageIndexes.read(file, body);
        validator.validate(type, body);
    }

    @Override
    public String toJson(ByteBuffer payload, int maxChars) {
        return toJson(payload, maxChars, DecimalForm.STRING);
    }

    /** The serializer of kafkajs writes no message indexes, and by default the first message. */
    @Override
    public String show(ByteBuffer payload, int maxChars, DecimalForm decimals) {
        try {
            return toJson(payload, maxChars, decimals);
        } catch (InvalidPayloadException e) {
            if (payload.hasRemaining() && Byte.toUnsignedInt(payload.get(payload.position())) < MIN_TAG)
                throw e;
            return toJson(ByteBuffer.allocate(1 + payload.remaining()).put(1, payload, payload.position(),
                    payload.remaining()), maxChars, decimals);
        }
    }

    private String toJson(ByteBuffer payload, int maxChars, DecimalForm decimals) {
        SchemaLimits.requireAtMost(payload.remaining(), maxChars);
        ByteBuffer body = payload.duplicate();
        Descriptor type = MessageIndexes.read(file, body);
        validator.validate(type, body);
        json.requireAffordable(body, maxChars);
        return json.print(type, body, maxChars, decimals);
    }

    @Override
    public byte[] fromJson(String text, @Nullable String message, int maxChars) {
        SchemaLimits.requireAtMost(text.length(), maxChars);
        json.requireAffordable(StandardCharsets.UTF_8.encode(text), maxChars);
        Descriptor type = MessageIndexes.find(file, message);
        return MessageIndexes.of(type).concat(json.parse(type, text)).toByteArray();
    }
}
