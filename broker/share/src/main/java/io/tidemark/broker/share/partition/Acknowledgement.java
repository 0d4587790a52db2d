package io.tidemark.broker.share.partition;

/**
 * What a consumer says of records that it has got.
 *
 * @param last inclusive
 */
public record Acknowledgement(long first, long last, AcknowledgeType type, ConsumerNote note) {
    public Acknowledgement(long first, long last, AcknowledgeType type) {
        this(first, last, type, ConsumerNote.NONE);
    }
}
