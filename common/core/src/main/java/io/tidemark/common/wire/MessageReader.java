package io.tidemark.common.wire;

import io.netty.util.IllegalReferenceCountException;
import io.tidemark.common.wire.MalformedFrame.Reason;
import java.util.Arrays;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.utils.internals.ImplicitLinkedHashCollection;

/**
 * Runs the generated code that reads messages from peers, and converts the exceptions that it throws to
 * {@link MalformedFrame}. Stateless.
 */
final class MessageReader {
    /** Whether a message class fills hash tables while it is read; computed once for each class. */
    private static final ClassValue<Boolean> KEYED = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return Arrays.stream(type.getDeclaredClasses())
                    .anyMatch(ImplicitLinkedHashCollection.class::isAssignableFrom);
        }
    };

    private MessageReader() {}

    /** Fills a header, which has no hash tables. */
    static <M extends Message> M readHeader(M header, short version, ByteBufReadable in) {
        try {
            header.read(in, version);
            return header;
        } catch (RuntimeException e) {
            throw malformed(header, version, e);
        }
    }

    /** Fills {@code body} from the bytes; {@code schema} is that of {@code version}. */
    static <M extends Message> M readBody(M body, Schema schema, short version, ByteBufReadable in) {
        try {
            if (KEYED.get(body.getClass())) {
                readKeyed(body, schema, version, in);
            } else {
                body.read(in, version);
            }
            return body;
        } catch (RuntimeException e) {
            throw malformed(body, version, e);
        }
    }

    /** Reads without a check for collisions, unless there are arrays so large that colliding keys would matter. */
    private static void readKeyed(Message body, Schema schema, short version, ByteBufReadable in) {
        in.markAndWatchArrays();
        try {
            body.read(in, version);
        } catch (MalformedFrame e) {
            if (e.reason() != Reason.TOO_MANY_PROBES) {
                throw e;
            }
            in.resetAndTrustArrays();
            CollisionCheck.check(body.getClass(), schema, version, in, in.limits().maxProbes());
            in.resetAndTrustArrays();
            body.read(in, version);
        }
    }

    private static RuntimeException malformed(Message message, short version, RuntimeException e) {
        // The second is a bug on our side (the frame was released too early), not the sender's fault.
        if (e instanceof MalformedFrame || e instanceof IllegalReferenceCountException) {
            return e;
        }
        return new MalformedFrame(Reason.CONTENT,
                message.getClass().getSimpleName() + " version " + version + ": " + e.getMessage(), e);
    }
}
