package io.tidemark.replication.objectstore;

import java.io.IOException;

/** The store has an object, but in a storage class from which it cannot be read. That is no damage: it can be retrieved. */
public final class ArchivedObjectException extends IOException {
    private static final long serialVersionUID = 1;

    public ArchivedObjectException(String name) {
        super("The object " + name
                + " is archived: retrieve it from its storage class, such as Glacier, and remove the "
                + "bucket's lifecycle rule that archives objects.");
    }
}
