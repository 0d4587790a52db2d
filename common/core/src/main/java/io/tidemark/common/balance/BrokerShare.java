package io.tidemark.common.balance;

/**
 * What a broker has.
 *
 * @param leaders of how many partitions it is the preferred leader
 * @param load how many bytes a second it receives from clients and other brokers, and sends to other brokers, if it
 *     leads these partitions
 */
public record BrokerShare(int broker, int replicas, int leaders, long bytes, long load) {}
