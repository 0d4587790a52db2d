package io.tidemark.deploy;

import io.tidemark.deploy.node.ProductVersion;
import java.io.IOException;
import picocli.CommandLine.IVersionProvider;

/** Reports the version from the build, and that of the running Java. */
final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() throws IOException {
        return new String[] {"tidemark " + ProductVersion.read() + " (Java " + Runtime.version() + ")"};
    }
}
