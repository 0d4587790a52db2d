package io.tidemark.common.status;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.tidemark.common.mirror.MirrorPart;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A response of NodeStatus: the node's own status, and the part of each feature. No two have a field number in common,
 * so their bytes in a row are one message. Unlike extensions, they are read without loading descriptors. Immutable.
 *
 * @param all a message of each type in {@link #EMPTY}, in the same order
 */
public record StatusParts(List<Message> all) {
    /** The node's status is first for the health check. Large parts follow, since parsing copies what remains. */
    public static final StatusParts EMPTY = new StatusParts(List.of(NodeStatusResponse.getDefaultInstance(),
            MirrorPart.getDefaultInstance(), SearchPart.getDefaultInstance(), BackupPart.getDefaultInstance(),
            SettlePart.getDefaultInstance(),
            HostedLogsPart.getDefaultInstance(), DeletedTopicsPart.getDefaultInstance(),
            RemoteStoragePart.getDefaultInstance(), ShareGroupsPart.getDefaultInstance(),
            GroupsPart.getDefaultInstance(), ClientsPart.getDefaultInstance(),
            CallPart.getDefaultInstance(),
            HistoryPart.getDefaultInstance(), TroublePart.getDefaultInstance(),
            WritersPart.getDefaultInstance(), ScrubPart.getDefaultInstance(),
            LossesPart.getDefaultInstance(),
            BalancePart.getDefaultInstance(), ResourcesPart.getDefaultInstance(),
            SlowDisksPart.getDefaultInstance(), InternalTopicsPart.getDefaultInstance(),
            RecoveryPart.getDefaultInstance(), RegistryPart.getDefaultInstance(),
            SchedulesPart.getDefaultInstance(), ConsolePart.getDefaultInstance()));

    /** Parses each part from the fields that the earlier ones do not know. Those of a newer release are dropped. */
    public static StatusParts parse(ByteBuffer bytes) throws InvalidProtocolBufferException {
        List<Message> parts = new ArrayList<>(EMPTY.all);
        ByteBuffer rest = bytes;
        for (int i = 0; i < parts.size() && rest.hasRemaining(); i++) {
            Message part = parts.get(i).getParserForType().parseFrom(rest);
            rest = ByteBuffer.wrap(part.getUnknownFields().toByteArray());
            parts.set(i, part.toBuilder().setUnknownFields(UnknownFieldSet.getDefaultInstance()).build());
        }
        return new StatusParts(List.copyOf(parts));
    }

    public NodeStatusResponse node() {
        return get(NodeStatusResponse.class);
    }

    /** Returns a part. It is empty if the node has not sent it. */
    public <P extends Message> P get(Class<P> type) {
        for (Message each : all) {
            if (type.isInstance(each))
                return type.cast(each);
        }
        throw new IllegalArgumentException(type + " is not listed in StatusParts.EMPTY");
    }

    /** Returns this response with a part merged into the one of its type. */
    public StatusParts with(Message part) {
        Message merged = get(part.getClass()).toBuilder().mergeFrom(part).build();
        return new StatusParts(
                all.stream().map(each -> part.getClass().isInstance(each) ? merged : each).toList());
    }
}
