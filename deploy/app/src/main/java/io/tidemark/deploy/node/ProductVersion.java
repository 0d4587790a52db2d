package io.tidemark.deploy.node;

import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;

/** Reads the version that the build has written into the distribution. */
public final class ProductVersion {
    private static final String RESOURCE = "/io/tidemark/deploy/version.properties";

    private ProductVersion() {}

    public static String read() throws IOException {
        Properties properties = new Properties();
        try (InputStream in = ProductVersion.class.getResourceAsStream(RESOURCE)) {
            if (in == null)
                throw new IOException("The distribution lacks its " + RESOURCE);
            properties.load(in);
        }
        return properties.getProperty("version", "of unknown version");
    }
}
