package io.tidemark.common.id;

/** The schema registry's topic. Clients see it as an ordinary one, so that another registry's can be copied into it. */
public final class RegistryTopic {

    public static final String NAME = "_schemas";

    private RegistryTopic() {}
}
