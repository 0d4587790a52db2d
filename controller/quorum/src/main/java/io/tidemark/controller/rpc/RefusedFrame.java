package io.tidemark.controller.rpc;

import io.netty.handler.codec.DecoderException;
import io.tidemark.controller.rpc.RpcCounters.Refusal;

/** Thrown for an incomplete frame when it exceeds the limit on time or memory. */
@SuppressWarnings("serial") // Never serialized.
final class RefusedFrame extends DecoderException {
    private final Refusal refusal;

    RefusedFrame(Refusal refusal, String reason) {
        super(reason);
        this.refusal = refusal;
    }

    Refusal refusal() {
        return refusal;
    }
}
