package io.tidemark.common.balance;

/** The brokers' numbers of replicas and their bytes, which count equally. */
final class SizeShares implements Shares {
    private final BalanceDraft draft;
    private final Evenness replicas;
    private final Evenness bytes;

    SizeShares(BalanceDraft draft) {
        this.draft = draft;
        replicas = new Evenness(draft.brokers(), 0, 0);
        bytes = new Evenness(draft.brokers(), 0, 0);
    }

    @Override
    public void add(int partition, int broker, int difference) {
        replicas.add(broker, difference);
        bytes.add(broker, difference * draft.partition(partition).bytes());
    }

    @Override
    public int compare(int partition, int a, int b) {
        return Double.compare(share(a), share(b));
    }

    private double share(int broker) {
        return replicas.value(broker) / Math.max(1, replicas.mean())
                + bytes.value(broker) / Math.max(1, bytes.mean());
    }
}
