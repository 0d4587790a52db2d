package io.tidemark.replication.producer;

/**
 * The producer ids that records over HTTP use without asking a controller. Controllers issue ids below 2^51, so the
 * highest four bits tell the kinds apart. The other 60 are random, or a digest.
 *
 * <pre>
 *   0100  a producer of a gateway
 *   0101  an idempotency key whose batches have the time of their arrival
 *   0110  an idempotency key whose batches have their sender's timestamps
 * </pre>
 *
 * <p>A key is a producer for one request, so a log recognizes the repeated request as it does any repeated batch. Keys are
 * many and short-lived, so they have limits and an expiration of their own.
 */
public final class DerivedProducerIds {
    private static final int KIND_SHIFT = 60;
    private static final long GATEWAY = 0b0100;
    private static final long KEY = 0b0101;
    private static final long KEY_WITH_SENDERS_TIME = 0b0110;

    private DerivedProducerIds() {}

    public static long ofGateway(long random) {
        return of(GATEWAY, random);
    }

    public static long ofKey(long digest, boolean hasSendersTime) {
        return of(hasSendersTime ? KEY_WITH_SENDERS_TIME : KEY, digest);
    }

    private static long of(long kind, long bits) {
        return (kind << KIND_SHIFT) | (bits >>> (Long.SIZE - KIND_SHIFT));
    }

    public static boolean isDerived(long producerId) {
        return producerId >> KIND_SHIFT == GATEWAY || isKey(producerId);
    }

    public static boolean isKey(long producerId) {
        return producerId >> KIND_SHIFT == KEY || hasSendersTime(producerId);
    }

    /** Returns whether the id is a key whose age its timestamps do not tell. */
    public static boolean hasSendersTime(long producerId) {
        return producerId >> KIND_SHIFT == KEY_WITH_SENDERS_TIME;
    }
}
