package io.tidemark.broker.http;

import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/** A request whose body may now be read. Its function is called with the body, on the event loop. */
public sealed interface AdmittedRequest {
    int maxBodyBytes();

    record OfText(int maxBodyBytes, Function<String, CompletableFuture<HttpReply>> serve)
            implements
                AdmittedRequest {
        /** Too little to take any of the memory that the bodies of users share. */
        private static final int MAX_STRANGER_BYTES = HttpLimits.CHUNK_BYTES / 2;
    }

    /** Its function gets the body and the interruption of a {@link RecordCall}. */
    record OfRecords(BiFunction<byte[], CompletableFuture<Void>, CompletableFuture<HttpReply>> serve)
            implements
                AdmittedRequest {
        @Override
        public int maxBodyBytes() {
            return HttpLimits.MAX_RECORDS_BODY_BYTES;
        }
    }

    /** A request for records that is served part by part, unless its body ends at once. */
    record OfParts(BodyParts parts, OfRecords each) implements AdmittedRequest {
        @Override
        public int maxBodyBytes() {
            return each.maxBodyBytes();
        }
    }

    /** A request for records whose sender is unknown until the signature of its body has been checked. */
    record OfSigned(OfRecords checked) implements AdmittedRequest {
        @Override
        public int maxBodyBytes() {
            return HttpLimits.MAX_SIGNED_BODY_BYTES;
        }
    }

    static AdmittedRequest ofUser(Function<String, CompletableFuture<HttpReply>> serve) {
        return new OfText(HttpLimits.MAX_BODY_BYTES, serve);
    }

    /** Admits a client that has not logged in. */
    static AdmittedRequest ofStranger(Function<String, CompletableFuture<HttpReply>> serve) {
        return new OfText(OfText.MAX_STRANGER_BYTES, serve);
    }

    static AdmittedRequest answered(HttpReply reply) {
        return ofStranger(_ -> CompletableFuture.completedFuture(reply));
    }
}
