package io.tidemark.cli.layout;

import java.util.Arrays;

/** A partition while its replicas are being planned. Brokers and topics are numbered from 0. */
final class DraftPartition {
    private final LayoutPartition current;
    private final int topic;
    private int[] brokers;

    /** @param brokers the numbers of the brokers that hold it, the preferred leader first */
    DraftPartition(LayoutPartition current, int topic, int[] brokers) {
        this.current = current;
        this.topic = topic;
        this.brokers = brokers.clone();
    }

    LayoutPartition current() {
        return current;
    }

    int topic() {
        return topic;
    }

    int size() {
        return brokers.length;
    }

    int broker(int position) {
        return brokers[position];
    }

    boolean isOn(int broker) {
        for (int each : brokers) {
            if (each == broker)
                return true;
        }
        return false;
    }

    void replace(int position, int broker) {
        brokers[position] = broker;
    }

    void append(int broker) {
        brokers = Arrays.copyOf(brokers, brokers.length + 1);
        brokers[brokers.length - 1] = broker;
    }

    void remove(int position) {
        int[] rest = Arrays.copyOf(brokers, brokers.length - 1);
        System.arraycopy(brokers, position + 1, rest, position, rest.length - position);
        brokers = rest;
    }

    void swap(int a, int b) {
        int broker = brokers[a];
        brokers[a] = brokers[b];
        brokers[b] = broker;
    }
}
