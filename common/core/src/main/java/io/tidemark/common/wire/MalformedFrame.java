package io.tidemark.common.wire;

import org.jspecify.annotations.Nullable;

/**
 * The bytes of a frame violate the protocol or exceed the {@link WireLimits}. The connection cannot be read any
 * further: the caller closes it and counts the reason. The decoders throw no other exception for malformed bytes. It
 * has no stack trace, so that hostile bytes cost little.
 */
public final class MalformedFrame extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The reason, for the counter. */
    public enum Reason {
        /** The length prefix is zero or negative. */
        FRAME_LENGTH,
        /** The length prefix is above {@link WireLimits#maxFrameBytes}. */
        FRAME_TOO_LARGE,
        /** The frame ends inside a field, or a length points past its end. */
        TRUNCATED,
        /** A length is negative or not a valid number. */
        LENGTH,
        /** An array is above {@link WireLimits#maxArrayElements}. */
        ARRAY_TOO_LONG,
        /** A string is above {@link WireLimits#maxStringBytes}. */
        STRING_TOO_LONG,
        /** More unknown tagged fields than {@link WireLimits#maxTaggedFields}. */
        TOO_MANY_TAGGED_FIELDS,
        /** More values than {@link WireLimits#maxValues}. */
        TOO_MANY_VALUES,
        /** Filling the message's hash tables would take more than {@link WireLimits#maxProbes}. */
        TOO_MANY_PROBES,
        /** The generated code rejects the bytes, such as null in a field that is not nullable. */
        CONTENT
    }

    private final Reason reason;

    MalformedFrame(Reason reason, String message) {
        this(reason, message, null);
    }

    MalformedFrame(Reason reason, @Nullable String message, @Nullable Throwable cause) {
        super(reason + ": " + message, cause, false, false);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
