package io.tidemark.replication.record;

import java.io.IOException;

/** Thrown when a log cannot be read because its bytes are damaged; the disk itself works. */
public final class DamagedLogException extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient Damage damage;

    public DamagedLogException(Damage damage) {
        super(damage.toString());
        this.damage = damage;
    }

    public Damage damage() {
        return damage;
    }
}
