package io.tidemark.common.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.tidemark.common.status.ConsolePart;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.status.ScanResponse;
import io.tidemark.common.status.StatusParts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the parts of a response are, on the wire, the single message of earlier releases. */
class StatusPartsWireTest {
    /** The fields of that message: those of 1.1.0, and from 90 on those that were added before it was divided. */
    private static final String RELEASED_FIELDS = """
            1 ready singular bool
            2 not_ready_because repeated string
            3 node_id singular int32
            4 version singular string
            5 wall_clock_ms singular int64
            6 uptime_ms singular int64
            7 controller_silent_ms singular int64
            8 controller_epoch singular int32
            9 metadata_offset singular int64
            10 unavailable_brokers repeated UnavailableBroker
            11 troubled_partitions repeated TroubledPartition
            12 troubled_partition_count singular int32
            13 voter_ids repeated int32
            14 scrub singular ScrubStatus
            15 damaged_replicas repeated DamagedReplica
            16 damaged_replica_count singular int32
            17 missing_right singular string
            18 throttled_clients repeated ThrottledClient
            19 throttled_client_count optional int32
            24 disks repeated LogDirectoryDisk
            25 share_groups repeated ShareGroupStatus
            26 automatic_balance singular string
            27 remote_storage singular RemoteStorageStatus
            35 expiring_certificates repeated ExpiringCertificate
            36 budgets repeated BudgetUse
            37 registry_problems repeated RegistryProblem
            38 mirror singular MirrorResponse
            39 placements repeated BrokerPlacement
            59 delegated singular bool
            60 scan singular ScanResponse
            61 clients singular ClientsResponse
            62 groups singular GroupsResponse
            63 traffic singular TrafficSamples
            64 events singular MetadataEvents
            65 hosted_logs singular HostedLogs
            66 held_back_partitions repeated HeldBackPartition
            67 slow_disks repeated SlowDisk
            68 has_controller_role singular bool
            70 deleted_topics singular DeletedTopicsResponse
            75 recovery_unconfirmed singular bool
            76 unassigned_logs singular int32
            80 backup singular BackupResponse
            90 stall_verdicts repeated StallVerdict
            91 unprotected_topics repeated UnprotectedTopic
            100 internal_topics repeated InternalTopicStatus""";

    private static final Pattern DECLARATION = Pattern.compile("(?m)^message (\\w+Part) ");
    private static final List<Descriptor> PARTS = StatusParts.EMPTY.all().stream()
            .map(Message::getDescriptorForType).toList();
    private static final List<FieldDescriptor> FIELDS = PARTS.stream()
            .flatMap(each -> each.getFields().stream()).toList();

    @Test
    void noTwoPartsHaveAFieldNumberInCommon() {
        assertThat(FIELDS).extracting(FieldDescriptor::getNumber).doesNotHaveDuplicates();
    }

    @Test
    void eachDeclaredPartIsListed() throws IOException {
        List<String> declared = new ArrayList<>(List.of("NodeStatusResponse"));
        try (Stream<Path> files = Files.list(Path.of("src/main/protobuf"))) {
            for (Path file : files.filter(each -> !each.endsWith("metadata.proto")).toList())
                DECLARATION.matcher(Files.readString(file)).results()
                        .forEach(each -> declared.add(each.group(1)));
        }
        assertThat(PARTS).extracting(Descriptor::getName).containsExactlyInAnyOrderElementsOf(declared);
    }

    @Test
    void aMessageThatIsNotListedCanBeNeitherAddedNorRead() {
        assertThatThrownBy(() -> StatusParts.EMPTY.with(ScanResponse.getDefaultInstance()))
                .hasMessageContaining("ScanResponse is not listed");
        assertThatThrownBy(() -> StatusParts.EMPTY.get(ScanResponse.class))
                .hasMessageContaining("ScanResponse is not listed");
    }

    @Test
    void eachReleasedFieldKeepsItsNumberAndType() {
        assertThat(FIELDS).map(StatusPartsWireTest::line).containsAll(RELEASED_FIELDS.lines().toList());
        assertThat(PARTS).allMatch(each -> each.getFile().toProto().getSyntax().equals("proto3"));
    }

    @Test
    void aResponseWithEveryFieldIsTheSameInBothDirections() throws Exception {
        Descriptor released = releasedResponse();
        Message old = filled(DynamicMessage.newBuilder(released));

        StatusParts parts = StatusParts.parse(ByteBuffer.wrap(old.toByteArray()));
        assertThat(valuesOf(parts.all())).hasSize(released.getFields().size())
                .isEqualTo(valuesOf(List.of(old)));
        byte[] written = encode(parts);
        assertThat(written).startsWith(0x08, 0x01).hasSize(old.getSerializedSize());
        assertThat(DynamicMessage.parseFrom(released, written)).isEqualTo(old);
    }

    @Test
    void emptyMessagesAndAnOptionalZeroStayPresentAndNothingElseIsWritten() throws Exception {
        DynamicMessage.Builder old = DynamicMessage.newBuilder(releasedResponse());
        for (FieldDescriptor field : old.getDescriptorForType().getFields()) {
            if (field.hasPresence())
                old.setField(field, old.getField(field));
        }
        byte[] written = encode(StatusParts.parse(ByteBuffer.wrap(old.build().toByteArray())));

        assertThat(DynamicMessage.parseFrom(old.getDescriptorForType(), written)).isEqualTo(old.build());
        assertThat(written).hasSize(old.build().getSerializedSize());
        assertThat(encode(StatusParts.EMPTY)).isEmpty();
    }

    @Test
    void theFieldsOfANewerReleaseAreIgnored() throws IOException {
        StatusParts known = StatusParts.EMPTY.with(NodeStatusResponse.newBuilder().setReady(true).build())
                .with(ConsolePart.newBuilder().setDelegated(true).build());
        byte[] field2047 = {(byte) 0xf8, 0x7f, 1};

        assertThat(StatusParts.parse(ByteString.copyFrom(field2047).concat(ByteString.copyFrom(encode(known)))
                .asReadOnlyByteBuffer())).isEqualTo(known);
    }

    @Test
    void invalidTextInAPartFailsTheWholeResponse() {
        byte[] automaticBalance = {(byte) 0xd2, 0x01, 1, (byte) 0xff};
        assertThatThrownBy(() -> StatusParts.parse(ByteBuffer.wrap(automaticBalance)))
                .isInstanceOf(InvalidProtocolBufferException.class).hasMessageContaining("UTF-8");
    }

    private static String line(FieldDescriptor field) {
        String label = field.toProto().getProto3Optional() ? "optional" : "singular";
        String type = field.getType() == FieldDescriptor.Type.MESSAGE ? field.getMessageType().getName()
                : field.getType().name().toLowerCase(Locale.ROOT);
        return field.getNumber() + " " + field.getName() + " " + (field.isRepeated() ? "repeated" : label)
                + " " + type;
    }

    /** Returns one message with the released fields. */
    private static Descriptor releasedResponse() throws DescriptorValidationException {
        List<FileDescriptor> files = PARTS.stream().map(Descriptor::getFile).distinct().toList();
        DescriptorProto.Builder message = DescriptorProto.newBuilder().setName("Released");
        for (String line : RELEASED_FIELDS.lines().toList()) {
            List<String> words = List.of(line.split(" ", -1));
            FieldDescriptorProto.Builder field = message.addFieldBuilder()
                    .setNumber(Integer.parseInt(words.get(0))).setName(words.get(1))
                    .setLabel(words.get(2).equals("repeated") ? FieldDescriptorProto.Label.LABEL_REPEATED
                            : FieldDescriptorProto.Label.LABEL_OPTIONAL);
            if (words.get(2).equals("optional")) {
                field.setProto3Optional(true).setOneofIndex(message.getOneofDeclCount());
                message.addOneofDeclBuilder().setName("_" + words.get(1));
            }
            files.stream().flatMap(each -> each.getMessageTypes().stream())
                    .filter(each -> each.getName().equals(words.get(3))).findFirst()
                    .ifPresentOrElse(type -> field.setTypeName("." + type.getFullName()), () -> field.setType(
                            FieldDescriptorProto.Type
                                    .valueOf("TYPE_" + words.get(3).toUpperCase(Locale.ROOT))));
        }
        FileDescriptorProto file = FileDescriptorProto.newBuilder().setName("released.proto")
                .setSyntax("proto3").addAllDependency(files.stream().map(FileDescriptor::getName).toList())
                .addMessageType(message).build();
        return FileDescriptor.buildFrom(file, files.toArray(FileDescriptor[]::new)).getMessageTypes()
                .getFirst();
    }

    private static Message filled(Message.Builder message) {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            Object value = switch (field.getJavaType()) {
                case INT -> -field.getNumber();
                case LONG -> (long) field.getNumber();
                case FLOAT -> 1f;
                case DOUBLE -> 1d;
                case BOOLEAN -> true;
                case STRING -> field.getName();
                case BYTE_STRING -> ByteString.copyFromUtf8(field.getName());
                case ENUM -> field.getEnumType().findValueByNumberCreatingIfUnknown(99);
                case MESSAGE -> filled(message.newBuilderForField(field));
            };
            message.setField(field, field.isRepeated() ? List.of(value, value) : value);
        }
        return message.build();
    }

    private static Map<String, Object> valuesOf(List<Message> messages) {
        Map<String, Object> values = new TreeMap<>();
        messages.forEach(each -> each.getAllFields()
                .forEach((field, value) -> values.put(field.getName(), value.toString())));
        return values;
    }

    /** Returns the bytes of a response after its size and its correlation id. */
    private static byte[] encode(StatusParts parts) {
        byte[] frame = Frames.joined(new ResponseEncoder(UnpooledByteBufAllocator.DEFAULT).encode(7,
                new NodeStatusBody(parts.all())));
        return Arrays.copyOfRange(frame, 2 * Integer.BYTES, frame.length);
    }
}
