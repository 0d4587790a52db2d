package io.tidemark.broker.registry.store;

import io.tidemark.broker.registry.state.RegistryImage;

/** The image of all records before a place in the log. */
record LoadedImage(RegistryImage image, SchemaLog.Place place) {}
