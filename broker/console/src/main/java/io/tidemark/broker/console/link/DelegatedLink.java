package io.tidemark.broker.console.link;

import com.google.protobuf.InvalidProtocolBufferException;
import io.netty.buffer.ByteBuf;
import io.tidemark.broker.http.LinkEnvironment;
import io.tidemark.broker.net.link.BrokerConnector;
import io.tidemark.broker.net.link.BrokerLink;
import io.tidemark.common.status.ConsolePart;
import io.tidemark.common.status.Delegation;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.StatusParts;
import io.tidemark.common.system.EventLoopShard;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.network.ChannelState;
import org.apache.kafka.common.protocol.MessageUtil;
import org.jspecify.annotations.Nullable;

/** A link that carries requests only after the other broker has confirmed whose they are. Owned by the event loop. */
final class DelegatedLink implements BrokerLink.Listener {
    /** Links with the same key are interchangeable. */
    record LinkKey(Delegation user, int broker, String host, int port) {}

    /** The client that uses a link at the moment. */
    interface Borrower {
        void onReady();

        /** The frame is valid only during the call. */
        void onResponse(ByteBuf frame);

        void onClosed(ChannelState why);
    }

    private final LinkKey key;
    private final BrokerLink link;
    private @Nullable Borrower borrower;
    private boolean isDelegated;
    private int unanswered;

    DelegatedLink(EventLoopShard loop, LinkEnvironment node, LinkKey key, Borrower first) {
        this.key = key;
        borrower = first;
        link = BrokerLink
                .open(loop, node.lookups(), node.security(), key.host(), key.port(),
                        BrokerConnector.CONNECT_TIMEOUT_MS, this)
                .expecting(node.clusterId().get(), key.broker());
    }

    LinkKey key() {
        return key;
    }

    @Override
    public void onConnected() {
        ByteBuffer header = MessageUtil
                .toByteBufferAccessor(new RequestHeaderData().setRequestApiKey(NodeStatusApi.KEY)
                        .setRequestApiVersion(NodeStatusApi.VERSION), NodeStatusApi.REQUEST_HEADER_VERSION)
                .buffer();
        byte[] body = NodeStatusRequest.newBuilder().setDelegation(key.user()).build().toByteArray();
        int size = header.remaining() + body.length;
        link.relay(ByteBuffer.allocate(Integer.BYTES + size).putInt(size).put(header).put(body).flip(),
                this::onDelegation);
    }

    private void onDelegation(ByteBuf frame) {
        try {
            StatusParts response = StatusParts.parse(frame.skipBytes(Integer.BYTES).nioBuffer());
            isDelegated = response.get(ConsolePart.class).getDelegated();
            if (isDelegated)
                Objects.requireNonNull(borrower).onReady();
            else if (response.node().getMissingRight().isEmpty())
                end(failed(new LinkRefusal(new UnsupportedVersionException("Broker " + key.broker()
                        + " runs an earlier release; use the command line until it is upgraded"))));
            else
                refuse(response.node().getMissingRight());
        } catch (InvalidProtocolBufferException e) {
            refuse("its response is malformed");
        }
    }

    private void refuse(String reason) {
        end(refused("Broker " + key.broker() + " does not let this node act for its users: " + reason));
    }

    static ChannelState refused(String message) {
        return failed(new LinkRefusal(message));
    }

    private static ChannelState failed(LinkRefusal refusal) {
        return new ChannelState(ChannelState.State.AUTHENTICATION_FAILED, refusal, null);
    }

    void send(ByteBuffer request) {
        if (!isDelegated || !link.canSend()) {
            end(ChannelState.FAILED_SEND);
            return;
        }
        unanswered++;
        link.relay(request, frame -> {
            unanswered--;
            Objects.requireNonNull(borrower).onResponse(frame);
        });
    }

    boolean isReusable() {
        return isDelegated && unanswered == 0 && link.isConnected();
    }

    void lendTo(Borrower next) {
        borrower = next;
        next.onReady();
    }

    void takeBack() {
        borrower = null;
    }

    @Override
    public void onClosed(String why) {
        if (borrower != null)
            borrower.onClosed(isDelegated ? ChannelState.READY : ChannelState.NOT_CONNECTED);
    }

    void end(ChannelState why) {
        link.close();
        if (borrower != null)
            borrower.onClosed(why);
    }
}
