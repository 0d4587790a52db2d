package io.tidemark.broker.share.partition;

/**
 * A record batch that was read for a share group.
 *
 * @param last the batch's last offset
 * @param isDeliverable false for a transaction marker, and for records of an aborted transaction that the group does not
 *     want
 * @param position of the batch in the bytes that were read
 * @param bytes its size
 */
record ReadBatch(long first, long last, boolean isDeliverable, int position, int bytes) {}
