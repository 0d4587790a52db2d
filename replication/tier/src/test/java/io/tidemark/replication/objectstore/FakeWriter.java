package io.tidemark.replication.objectstore;

import java.util.concurrent.atomic.AtomicBoolean;

/** A writer whose registration in the store is valid until a test replaces it. */
public final class FakeWriter implements StoreWriter {
    private final Token token;
    private final AtomicBoolean isReplaced = new AtomicBoolean();
    private volatile long mayBeCopyUntilMs;

    public FakeWriter(String clusterId, String writerId) {
        token = new Token(clusterId, writerId, writerId);
    }

    /** Sets whether a copy of the broker has taken its place. */
    public void setReplaced(boolean replaced) {
        isReplaced.set(replaced);
    }

    @Override
    public Token verify() throws ReplacedLeaderException {
        requireNotReplaced();
        return token;
    }

    @Override
    public void requireNotReplaced() throws ReplacedLeaderException {
        if (isReplaced.get())
            throw new ReplacedLeaderException("a copy has taken its place");
    }

    public void setMayBeCopyUntilMs(long timeMs) {
        mayBeCopyUntilMs = timeMs;
    }

    @Override
    public long mayBeCopyUntilMs() {
        return mayBeCopyUntilMs;
    }

    @Override
    public boolean isOwn(Token other) {
        return other.equals(token);
    }

    @Override
    public boolean isOfAnotherCluster(Token other) {
        return !other.clusterId().equals(token.clusterId());
    }
}
