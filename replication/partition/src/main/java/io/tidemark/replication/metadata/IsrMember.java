package io.tidemark.replication.metadata;

/**
 * A member of a proposed ISR, with the broker epoch for which it was found eligible (KIP-841, KIP-903).
 *
 * @param brokerEpoch the epoch with which the replica fetched when it caught up; {@link #ANY_EPOCH} for a member that
 *     is already in the ISR and has not fetched yet
 */
public record IsrMember(int brokerId, long brokerEpoch) {
    public static final long ANY_EPOCH = -1;
}
