package io.tidemark.common.id;

/** The schema registry's topic. Clients see it as an ordinary one, so that another registry's can be copied into it. */
public final class RegistryTopic {

    public static final String NAME = "_schemas";

    /**
     * The ids in the topic are at most this far above {@code schema.id.floor}, since the registry raises the floor
     * otherwise. So a controller can skip all ids of a deleted topic without reading it.
     */
    public static final int ID_BLOCK = 1_000_000;

    private RegistryTopic() {}
}
