package io.tidemark.broker.registry.state;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The source of a node's images. Safe on any thread. */
public interface RegistryImages {

    /** Returns the image that this node has, which may lack the newest changes; null while it is being loaded. */
    @Nullable
    RegistryImage current();

    /** Returns an image with all changes that any node has acknowledged; fails within seconds if that is uncertain. */
    CompletableFuture<RegistryImage> latest();
}
