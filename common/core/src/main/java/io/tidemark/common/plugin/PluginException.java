package io.tidemark.common.plugin;

import org.jspecify.annotations.Nullable;

/** A plug-in cannot be used. The message names its key and class, the cause and the remedy. */
public final class PluginException extends Exception {
    private static final long serialVersionUID = 1;

    public PluginException(String key, String className, String reason, @Nullable Throwable cause) {
        super("Failed to load the plug-in " + className + " of " + key + ": " + reason + ".", cause);
    }
}
