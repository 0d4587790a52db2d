package io.tidemark.controller.rpc;

import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequestHeader;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.NotSslRecordException;
import io.tidemark.common.sasl.LoginOrigin;
import io.tidemark.common.sasl.LoginThreads;
import io.tidemark.common.system.OutOfMemory;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.DirectoryId;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.call.SignOfLife;
import io.tidemark.controller.rpc.RpcCounters.Refusal;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/** Handles one inbound connection: parses requests and passes them to their processors. On the event loop. */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write or close also closes the channel.
final class RpcServerHandler extends SimpleChannelInboundHandler<ByteBuf> {
    /** How late a failed login is answered, as {@code connection.failed.authentication.delay.ms} by default. */
    private static final int LOGIN_DELAY_MS = 100;

    /** How often the right of a connected peer is checked again, since an ACL can revoke it. */
    private static final int RECHECK_MS = 1_000;

    private final RaftRpcServer server;
    private final RpcTransport transport;
    private final Channel channel;
    private final RpcConnection connection;
    private final RpcFrameDecoder frames;
    private final AtomicInteger callsInFlight = new AtomicInteger();
    private final PeerLogins.Inbound login;
    private boolean checkingLogin;
    private boolean receivedRequest;
    private boolean helloAccepted;
    private boolean closing;
    private @Nullable Future<?> recheck;

    RpcServerHandler(RaftRpcServer server, RpcTransport transport, Channel channel, RpcFrameDecoder frames) {
        this.server = server;
        this.transport = transport;
        this.channel = channel;
        this.connection = new RpcConnection(channel);
        this.frames = frames;
        this.login = transport.logins().inbound();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        if (server.requiresHello())
            context.executor().schedule(this::requireHello, RpcTransport.HELLO_TIMEOUT_MS,
                    TimeUnit.MILLISECONDS);
        else
            frames.onHelloAccepted();
    }

    /** The connection has closed, or is a tool's, which sends no hello. */
    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        closing = true;
    }

    private void requireHello() {
        if (!channel.eventLoop().inEventLoop()) // it has moved since its handshake
            channel.eventLoop().execute(this::requireHello);
        else if (!receivedRequest && channel.isActive())
            refuse(Refusal.SILENT,
                    (checkingLogin ? "no answer of a plug-in or Kerberos after " : "no hello after ")
                            + RpcTransport.HELLO_TIMEOUT_MS + " ms");
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
        if (closing)
            return;
        try {
            serve(RpcFrame.decode(bytes, transport.types()));
        } catch (MalformedRpcFrame e) {
            refuse(Refusal.MALFORMED, e.getMessage());
        } catch (RejectedExecutionException e) {
            refuse(Refusal.OVERLOADED, e.getMessage());
        }
    }

    private void serve(RpcFrame frame) {
        Message request = frame.message();
        if (server.requiresHello() && !helloAccepted && !(request instanceof HelloRequest)) {
            refuse(Refusal.UNEXPECTED, request.getClass().getSimpleName() + " before a hello");
            return;
        }
        if (!helloAccepted && request instanceof HelloRequest hello)
            checkLogin(frame, hello);
        else if (request instanceof SignOfLife sign)
            server.onHeartbeat(sign.getTerm());
        else
            serve(frame, request);
    }

    private void checkLogin(RpcFrame frame, HelloRequest hello) {
        if (checkingLogin) {
            refuse(Refusal.UNEXPECTED, "a hello before the response to the last one");
            return;
        }
        checkingLogin = true;
        // A failure closes the connection without a refusal, so that the peer tries again.
        LoginThreads.deliver(login.check(hello, LoginOrigin.of(channel)), channel.eventLoop(), result -> {
            checkingLogin = false;
            try {
                if (!closing && channel.isActive())
                    onLogin(frame, result);
            } catch (RejectedExecutionException e) {
                refuse(Refusal.OVERLOADED, e.getMessage());
            }
        }, objection -> refuse(Refusal.NOT_AUTHENTICATED, objection.sentence()));
    }

    private void onLogin(RpcFrame frame, PeerLogin result) {
        switch (result) {
            case PeerLogin.Accepted(Optional<KafkaPrincipal> user) -> server.access().ifPresentOrElse(
                    access -> authorize(frame, access, user), () -> serve(frame, frame.message()));
            case PeerLogin.Challenged(ByteString token) -> channel.writeAndFlush(
                    new RpcFrame(true, frame.correlationId(),
                            HelloResponse.newBuilder().setGssapiChallenge(token).build())
                            .encode(channel.alloc(), transport.types()));
            case PeerLogin.Refused(String sentence) -> {
                server.refused().add(Refusal.NOT_AUTHENTICATED, channel.remoteAddress(), sentence);
                turnAway(frame,
                        "The controller rejected this node's credentials: correct sasl.jaas.config of the"
                                + " controller listener.");
            }
        }
    }

    private void authorize(RpcFrame hello, PeerAccess access, Optional<KafkaPrincipal> user) {
        checkingLogin = true;
        access.check(channel, user, verdict -> {
            checkingLogin = false;
            if (closing || !channel.isActive())
                return;
            switch (verdict) {
                case PeerAccess.Verdict.Permitted _ -> admit(hello, access, user);
                case PeerAccess.Verdict.TooEarly(String sentence) -> refuse(Refusal.NOT_AUTHORIZED, sentence);
                case PeerAccess.Verdict.Refused(String sentence) -> {
                    server.refused().add(Refusal.NOT_AUTHORIZED, channel.remoteAddress(), sentence);
                    turnAway(hello, sentence);
                }
            }
        });
    }

    private void admit(RpcFrame hello, PeerAccess access, Optional<KafkaPrincipal> user) {
        try {
            recheckLater(access, user);
            serve(hello, hello.message());
        } catch (RejectedExecutionException e) {
            refuse(Refusal.OVERLOADED, e.getMessage());
        }
    }

    private void recheckLater(PeerAccess access, Optional<KafkaPrincipal> user) {
        if (recheck != null)
            recheck.cancel(false);
        if (!channel.isActive())
            return;
        recheck = channel.eventLoop().schedule(() -> access.check(channel, user, verdict -> {
            switch (verdict) {
                case PeerAccess.Verdict.Permitted _ -> recheckLater(access, user);
                case PeerAccess.Verdict.TooEarly(String sentence) -> refuse(Refusal.NOT_AUTHORIZED, sentence);
                case PeerAccess.Verdict.Refused(String sentence) -> refuse(Refusal.NOT_AUTHORIZED, sentence);
            }
        }), RECHECK_MS, TimeUnit.MILLISECONDS);
    }

    /** Tells a peer why it is refused; late, so that guessing passwords is slow. */
    private void turnAway(RpcFrame frame, String sentence) {
        closing = true;
        HelloResponse response = HelloResponse.newBuilder().setStatus(CallStatus.REFUSED).setRefusal(sentence)
                .build();
        ByteBuf bytes = new RpcFrame(true, frame.correlationId(), response).encode(channel.alloc(),
                transport.types());
        channel.eventLoop().schedule(
                () -> channel.writeAndFlush(bytes).addListener(ChannelFutureListener.CLOSE),
                LOGIN_DELAY_MS, TimeUnit.MILLISECONDS);
    }

    private void serve(RpcFrame frame, Message request) {
        RpcProcessor<Message> processor = frame.isResponse() ? null : server.processor(request);
        if (processor == null) {
            refuse(Refusal.UNEXPECTED, request.getClass().getSimpleName());
            return;
        }
        if (request instanceof AppendEntriesRequest append) {
            if (!server.mayAppend(append.getServerId(), append.getPeerId())) {
                refuse(Refusal.OVERLOADED, "entries from one more node, " + append.getServerId());
                return;
            }
            server.onAppendEntries(append.getTerm(), append.getCommittedIndex());
        }
        receivedRequest = true;
        boolean isCall = processor instanceof RpcCallServer.CallProcessor<?>;
        if (isCall && callsInFlight.incrementAndGet() > RpcTransport.MAX_CALLS_IN_FLIGHT) {
            refuse(Refusal.OVERLOADED, "more than " + RpcTransport.MAX_CALLS_IN_FLIGHT + " calls in flight");
            return;
        }
        ResponseSender responder = new ResponseSender(frame.correlationId(), request, isCall);
        executor(processor, request).execute(() -> processor.handleRequest(responder, request));
    }

    private Executor executor(RpcProcessor<Message> processor, Message request) {
        Executor chosen = null;
        RpcProcessor.ExecutorSelector selector = processor.executorSelector();
        if (selector != null && request instanceof AppendEntriesRequest append)
            chosen = selector.select(AppendEntriesRequest.class.getName(), header(append));
        if (chosen == null)
            chosen = processor.executor();
        return chosen == null ? transport.workers() : chosen;
    }

    private static AppendEntriesRequestHeader header(AppendEntriesRequest request) {
        return AppendEntriesRequestHeader.newBuilder().setGroupId(request.getGroupId())
                .setPeerId(request.getPeerId()).setServerId(request.getServerId()).build();
    }

    /** Sends a processor's response; safe on any thread. */
    private final class ResponseSender implements RpcContext {
        private final long correlationId;
        private final @Nullable HelloRequest hello;
        private final boolean isCall;

        ResponseSender(long correlationId, Message request, boolean isCall) {
            this.correlationId = correlationId;
            this.hello = request instanceof HelloRequest helloRequest ? helloRequest : null;
            this.isCall = isCall;
        }

        @Override
        public void sendResponse(Object response) {
            if (isCall)
                callsInFlight.decrementAndGet();
            if (hello != null && response instanceof HelloResponse helloResponse) {
                channel.eventLoop().execute(() -> sendHelloResponse(correlationId, hello, helloResponse));
                return;
            }
            if (!channel.isWritable() && channel.isActive()) {
                channel.eventLoop().execute(() -> refuse(Refusal.OVERLOADED, "responses are not read"));
                return;
            }
            RpcFrame frame = new RpcFrame(true, correlationId, (Message) response);
            channel.writeAndFlush(frame.encode(channel.alloc(), transport.types()), channel.voidPromise());
        }

        @Override
        public Connection getConnection() {
            return connection;
        }

        @Override
        public String getRemoteAddress() {
            return String.valueOf(channel.remoteAddress());
        }
    }

    /**
     * Sends the response to a hello on the event loop. Requests behind a hello are rejected until this has run, so the
     * peer waits for the response.
     */
    private void sendHelloResponse(long correlationId, HelloRequest hello, HelloResponse response) {
        if (closing || !channel.isActive())
            return;
        RpcFrame frame = new RpcFrame(true, correlationId, response);
        ByteBuf bytes = frame.encode(channel.alloc(), transport.types());
        if (response.getStatus() == CallStatus.ANSWERED) {
            if (!helloAccepted)
                transport.peers().roundTrips().measureAccepted(channel);
            helloAccepted = true;
            frames.onHelloAccepted();
            if (!hello.getDirectoryId().equals(DirectoryId.getDefaultInstance()))
                connection.setControllerId(hello.getNodeId());
            channel.writeAndFlush(bytes, channel.voidPromise());
            return;
        }
        closing = true;
        server.refused().add(Refusal.REFUSED, channel.remoteAddress(), response.getRefusal());
        channel.writeAndFlush(bytes).addListener(ChannelFutureListener.CLOSE);
    }

    private void refuse(Refusal refusal, @Nullable String what) {
        if (closing)
            return;
        closing = true;
        server.refused().add(refusal, channel.remoteAddress(), what);
        channel.close();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        OutOfMemory.escalate(cause);
        switch (cause) {
            case RefusedFrame frame -> refuse(frame.refusal(), frame.getMessage());
            case DecoderException e when e.getCause() instanceof NotSslRecordException ->
                refuse(Refusal.MALFORMED, "no TLS");
            case DecoderException e when e.getCause() instanceof SSLException failed ->
                refuse(Refusal.HANDSHAKE_FAILED, failed.getMessage());
            case DecoderException e -> refuse(Refusal.MALFORMED, e.getMessage());
            default -> channel.close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (recheck != null)
            recheck.cancel(false);
        String remote = String.valueOf(channel.remoteAddress());
        Runnable notifyListeners = () -> server.closedListeners()
                .forEach(each -> each.onClosed(remote, connection));
        try {
            transport.workers().execute(notifyListeners);
        } catch (RejectedExecutionException full) {
            notifyListeners.run();
        }
    }
}
